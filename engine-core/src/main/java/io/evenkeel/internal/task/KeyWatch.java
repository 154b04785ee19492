package io.evenkeel.internal.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.sketch.KeySample;
import io.evenkeel.internal.sketch.KeySketch;
import io.evenkeel.internal.sketch.KeySketcher;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Looks at the keys of the records that a map task writes, for those that have many. Confined to the task's thread. */
final class KeyWatch {

    private @Nullable KeySketcher sketcher;

    /** @param keys how finely to look; 0 for not at all */
    KeyWatch(int keys) {
        this.sketcher = keys == 0 ? null : new KeySketcher(keys);
    }

    /** Watches nothing. */
    static KeyWatch none() {
        return new KeyWatch(0);
    }

    /**
     * Takes a record as it is written.
     *
     * @param keyBytes the record's first so many bytes are the key
     */
    void saw(long hash, Codec<Object> codec, ByteWriter record, int keyBytes) {
        saw(hash, codec, record.array(), 0, keyBytes, record.position());
    }

    /** The same for a record that begins anywhere in an array. */
    void saw(long hash, Codec<Object> codec, byte[] bytes, int start, int keyBytes, int length) {
        KeySketcher counting = sketcher;
        if (counting != null && counting.add(hash, length)) {
            counting.sample(sample(codec, bytes, start, keyBytes));
        }
    }

    /** The same for flat rows, with the hashes of their keys and their lengths; not those that go to no reducer. */
    void sawAll(Batch keys, long[] hashes, int[] lengths, int[] reducers) {
        KeySketcher counting = sketcher;
        for (int row = 0; counting != null && row < keys.size(); row++) {
            if (reducers[row] != RowPartitioner.NOWHERE && counting.add(hashes[row], lengths[row])) {
                counting.sample(sample(keys, row));
            }
        }
    }

    /** The hashes of keys that are sorted by, and that may have none; there are none where keys are not watched. */
    long[] hashes(Batch keys, BatchHasher hashes) {
        try {
            return sketcher == null ? new long[0] : hashes.of(keys);
        } catch (EngineException e) {
            sketcher = null; // keys of a class without equality can't be counted
            return new long[0];
        }
    }

    private static KeySample sample(Batch keys, int row) {
        ByteWriter key = new ByteWriter(0);
        keys.write(row, key);
        return sample(keys.codec(), key.array(), 0, key.position());
    }

    /** The same where nobody needed the hash so far: of a key that is sorted by, and that may have no hash. */
    void sawUnhashed(@Nullable Object key, Codec<Object> codec, ByteWriter record, int keyBytes) {
        if (sketcher != null) {
            try {
                saw(StructuralHash.hash(key), codec, record, keyBytes);
            } catch (EngineException e) {
                sketcher = null; // keys of a class without equality can't be counted
            }
        }
    }

    private static KeySample sample(Codec<Object> codec, byte[] bytes, int start, int keyBytes) {
        if (keyBytes <= KeySample.MAX_KEY_BYTES) {
            return new KeySample.Whole(codec.descriptor(), Arrays.copyOfRange(bytes, start, start + keyBytes));
        }
        ByteReader key = new ByteReader();
        key.reset(bytes, start, keyBytes);
        return new KeySample.Shortened(KeySample.textOf(codec.read(key)));
    }

    /** What was found; of no records if keys were not watched. */
    KeySketch sketch() {
        return sketcher == null ? KeySketch.none() : sketcher.finish();
    }
}
