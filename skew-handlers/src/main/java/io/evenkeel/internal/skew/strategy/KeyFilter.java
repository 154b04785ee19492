package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.HeldSide;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells of most keys that a side of a join has not that it has not, and never of one that it has. A key is four bits of one word, so
 * that asking waits for memory once; with 16 bits and more for each key, one in some hundred passes wrongly. As a side in memory it
 * has one row, which all keys that pass meet. Immutable by convention: nobody writes to the array.
 *
 * <p>Source: register-blocked Bloom filters, in Lang and others, "Performance-Optimal Filtering", VLDB 2019.
 */
@SuppressWarnings("ArrayRecordComponent") // made once and broadcast
record KeyFilter(long[] words) implements HeldSide {

    private static final int KEYS_OF_WORD = 4;

    /** That of the keys with these structural hashes. */
    static KeyFilter of(List<long[]> hashes) {
        int keys = hashes.stream().mapToInt(some -> some.length).sum();
        KeyFilter filter = new KeyFilter(new long[2 * Integer.highestOneBit(keys / KEYS_OF_WORD | 1)]);
        for (long[] some : hashes) {
            for (long hash : some) {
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

    /** Without a branch: nobody can tell which way it would go. */
    private int place(long hash) {
        long missing = bits(hash) & ~words[word(hash)];
        return (int) ((missing | -missing) >> (Long.SIZE - 1));
    }

    @Override
    public int find(@Nullable Object key) {
        return place(StructuralHash.hash(key));
    }

    @Override
    public void findAll(RowValues keys, int[] into) {
        Class<?> type = keys.numberKeys();
        if (type != null) {
            findNumbers(keys.keyNumbers(), keys.size(), type == Integer.class, into);
            return;
        }
        for (int row = 0; row < keys.size(); row++) {
            into[row] = find(keys.key(row));
        }
    }

    private void findNumbers(long[] numbers, int rows, boolean areIntegers, int[] into) {
        for (int row = 0; row < rows; row++) {
            into[row] =
                    place(areIntegers ? StructuralHash.ofInteger(numbers[row]) : StructuralHash.ofLong(numbers[row]));
        }
    }

    @Override
    public int next(int place) {
        return NONE;
    }

    @Override
    public boolean isUnique() {
        return true;
    }
}
