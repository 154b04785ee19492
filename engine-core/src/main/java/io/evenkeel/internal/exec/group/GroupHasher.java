package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import org.jspecify.annotations.Nullable;

/**
 * Computes the hashes by which groups are ordered. Keys that are equal exactly if their encodings are have the hash of the encoding;
 * all others, and all keys of a shuffle with subpartitions, have their {@link StructuralHash}. Confined to the task's
 * thread.
 */
public final class GroupHasher {

    /** Null if the keys have their structural hash. */
    private final @Nullable Codec<Object> canonical;

    private final BatchHasher structural = new BatchHasher();
    private final ByteWriter encoded = new ByteWriter(0);
    private long[] hashes = {};

    GroupHasher(RowType keyType) {
        this(keyType.ownCodec().canonical() ? keyType.ownCodec() : null);
    }

    /** Returns the hasher that orders the groups of some inputs. */
    public static GroupHasher of(ReduceInputs inputs) {
        return inputs.ordersGroupsByPartitionHash() ? structural() : new GroupHasher(inputs.keyType());
    }

    private GroupHasher(@Nullable Codec<Object> canonical) {
        this.canonical = canonical;
    }

    /** Returns a hasher whose hashes do not depend on the type that keys are read with. */
    public static GroupHasher structural() {
        return new GroupHasher((Codec<Object>) null);
    }

    /** Returns whether the hashes are the structural ones, which also choose the partition of a key. */
    public boolean isStructural() {
        return canonical == null;
    }

    /** Returns the hash of a key that the key type accepts. */
    @SuppressWarnings("NullAway") // the type accepts null if a key is null
    public long ofKey(@Nullable Object key) {
        if (canonical == null) {
            return StructuralHash.hash(key);
        }
        encoded.reset();
        canonical.write(key, encoded);
        return StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }

    /** Returns the hash of each key. The array is valid until the next call. */
    public long[] of(Batch keys) {
        if (canonical == null) {
            return structural.of(keys);
        }
        hashes = hashes.length < keys.size() ? new long[keys.size()] : hashes;
        for (int row = 0; row < keys.size(); row++) {
            encoded.reset();
            keys.write(row, encoded);
            hashes[row] = StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
        }
        return hashes;
    }
}
