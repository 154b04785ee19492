package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.HeldSide;
import io.evenkeel.internal.exec.project.PlacedValues;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The small side of a broadcast join, laid out for lookups, so that executors need not build anything: rows in the order of
 * the first bits of their hashes, with a directory that says where each pattern of bits begins. Duplicate keys stay.
 * Immutable by convention: nobody writes to the arrays.
 *
 * @param bits how many first bits the directory goes by
 * @param starts where in the other arrays each pattern begins; one more at the end
 * @param keys by place; empty where their hashes tell them apart
 * @param filter has a bit for the last bits of each hash: most keys that are not there show here, near the processor
 */
@SuppressWarnings("ArrayRecordComponent") // made once and broadcast
record HashedRows(
        int bits,
        int[] starts,
        long[] hashes,
        Object[] keys,
        PlacedValues values,
        Keys kind,
        long[] filter,
        boolean isUnique)
        implements HeldSide {

    private static final int MOST_BITS = 24;

    static HashedRows of(List<?> keys, List<?> values) {
        int rows = keys.size();
        int bits = Math.max(1, Math.min(MOST_BITS, 32 - Integer.numberOfLeadingZeros(rows)));
        int[] starts = new int[(1 << bits) + 1];
        long[] unordered = new long[rows];
        for (int row = 0; row < rows; row++) {
            unordered[row] = StructuralHash.hash(keys.get(row));
            starts[pattern(unordered[row], bits) + 1]++;
        }
        for (int pattern = 0; pattern < 1 << bits; pattern++) {
            starts[pattern + 1] += starts[pattern];
        }
        int[] next = Arrays.copyOf(starts, starts.length);
        long[] hashes = new long[rows];
        Object[] orderedKeys = new Object[rows];
        Object[] orderedValues = new Object[rows];
        for (int row = 0; row < rows; row++) {
            int place = next[pattern(unordered[row], bits)]++;
            hashes[place] = unordered[row];
            orderedKeys[place] = keys.get(row);
            orderedValues[place] = values.get(row);
        }
        Keys kind = Keys.ofAll(keys);
        long[] filter = new long[Math.max(1, (1 << bits) / Long.BYTES)];
        boolean isUnique = true;
        for (int place = 0; place < rows; place++) {
            filter[word(hashes[place], filter)] |= 1L << hashes[place];
            for (int other = starts[pattern(hashes[place], bits)]; isUnique && other < place; other++) {
                isUnique = hashes[other] != hashes[place];
            }
        }
        return new HashedRows(
                bits,
                starts,
                hashes,
                kind == Keys.ANY ? orderedKeys : new Object[0],
                PlacedValues.of(Arrays.asList(orderedValues)),
                kind,
                filter,
                isUnique);
    }

    private static int word(long hash, long[] filter) {
        return (int) (hash >>> 6) & (filter.length - 1);
    }

    /** What all keys are. */
    enum Keys {
        /** Numbers of one class, whose hash tells them apart. */
        INTEGERS,
        LONGS,
        ANY;

        private static Keys of(@Nullable Object key) {
            return key instanceof Integer ? INTEGERS : key instanceof Long ? LONGS : ANY;
        }

        private static Keys ofAll(List<?> keys) {
            Keys first = keys.isEmpty() ? ANY : of(keys.get(0));
            return keys.stream().allMatch(key -> of(key) == first) ? first : ANY;
        }
    }

    private static int pattern(long hash, int bits) {
        return (int) (hash >>> (64 - bits));
    }

    /** Whether there is a row with this key. */
    boolean contains(@Nullable Object key) {
        return find(key) != NONE;
    }

    @Override
    public int find(@Nullable Object key) {
        return kind == Keys.ANY || kind == Keys.of(key) ? first(StructuralHash.hash(key), key) : NONE;
    }

    @Override
    public void findAll(RowValues rows, int[] into) {
        if (kind == Keys.ANY || rows.numberKeys() != (kind == Keys.INTEGERS ? Integer.class : Long.class)) {
            for (int row = 0; row < rows.size(); row++) {
                into[row] = find(rows.key(row));
            }
            return;
        }
        int[] likely = new int[rows.size()];
        int count = filter(rows.keyNumbers(), likely);
        Arrays.fill(into, 0, rows.size(), NONE);
        for (int i = 0; i < count; i++) {
            into[likely[i]] = first(hash(rows.numberKey(likely[i])), null);
        }
    }

    /** Finds the rows whose keys may be there; gives how many they are. */
    private int filter(long[] numbers, int[] into) {
        int count = 0;
        for (int row = 0; row < into.length; row++) {
            long hash = hash(numbers[row]);
            into[count] = row;
            count += (int) (filter[word(hash, filter)] >>> hash) & 1;
        }
        return count;
    }

    private long hash(long number) {
        return kind == Keys.INTEGERS ? StructuralHash.ofInteger(number) : StructuralHash.ofLong(number);
    }

    @Override
    public int next(int place) {
        return from(place + 1, hashes[place], kind == Keys.ANY ? keys[place] : null);
    }

    private int first(long hash, @Nullable Object key) {
        return from(starts[pattern(hash, bits)], hash, key);
    }

    /**
     * The first of the rows from a place on that has a key.
     *
     * @param key is not looked at where hashes tell keys apart
     */
    private int from(int place, long hash, @Nullable Object key) {
        int end = starts[pattern(hash, bits) + 1];
        for (int at = place; at < end; at++) {
            if (hashes[at] == hash && (kind != Keys.ANY || StructuralEquality.equals(keys[at], key))) {
                return at;
            }
        }
        return NONE;
    }
}
