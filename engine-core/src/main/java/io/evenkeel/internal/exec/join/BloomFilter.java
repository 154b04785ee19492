package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Bloom filter of the keys of one side of a join. A key sets four bits of one word, so a test costs one cache miss. With at least 16
 * bits per key, one in a few hundred absent keys passes. Immutable.
 *
 * <p>Source: register-blocked Bloom filters, in Lang and others, "Performance-Optimal Filtering", VLDB 2019.
 */
@SuppressWarnings("ArrayRecordComponent") // never modified once it is built
public record BloomFilter(long[] words) {

    private static final int KEYS_PER_WORD = 4;

    /** Returns the filter of the keys with these {@link StructuralHash}es. */
    public static BloomFilter of(List<long[]> hashes) {
        int keys = hashes.stream().mapToInt(array -> array.length).sum();
        BloomFilter filter = new BloomFilter(new long[2 * Integer.highestOneBit(keys / KEYS_PER_WORD | 1)]);
        for (long[] array : hashes) {
            for (long hash : array) {
                filter.words[filter.word(hash)] |= bits(hash);
            }
        }
        return filter;
    }

    private int word(long hash) {
        return (int) (hash >>> 24) & (words.length - 1);
    }

    private static long bits(long hash) {
        return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12)) | (1L << (hash >>> 18));
    }

    /** Returns 0 if the hash passes and -1 if not, without a branch, which would be unpredictable. */
    private int group(long hash) {
        long missing = bits(hash) & ~words[word(hash)];
        return (int) ((missing | -missing) >> (Long.SIZE - 1));
    }

    /** Returns a lookup in which all keys that pass have the group 0. */
    Lookup newLookup(CodecRegistry codecs) {
        BatchHasher hasher = new BatchHasher();
        return new Lookup() {
            @Override
            public int find(@Nullable Object key) {
                return group(StructuralHash.hash(key));
            }

            @Override
            public RowType keyType(@Nullable Object sample) {
                return RowType.of(codecs.widened(codecs.widenedKey(null, sample), null));
            }

            @Override
            public void find(Batch keys, int[] groups) {
                long[] hashes = hasher.of(keys);
                for (int row = 0; row < keys.size(); row++) {
                    groups[row] = group(hashes[row]);
                }
            }
        };
    }
}
