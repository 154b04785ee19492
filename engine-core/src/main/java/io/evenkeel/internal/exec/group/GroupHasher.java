package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;

/**
 * Computes the hashes by which groups are ordered. Keys that are equal exactly if their encodings are have the hash of the encoding;
 * all others have their {@link StructuralHash}. Confined to the task's thread.
 */
final class GroupHasher {

    private final boolean isCanonical;
    private final BatchHasher structural = new BatchHasher();
    private final ByteWriter encoded = new ByteWriter(0);
    private long[] hashes = {};

    GroupHasher(RowType keyType) {
        this.isCanonical = keyType.ownCodec().canonical();
    }

    /** Returns the hash of each key. The array is valid until the next call. */
    long[] of(Batch keys) {
        if (!isCanonical) {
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
