package io.evenkeel.internal.vector;

/**
 * The slots of an open-addressing table that is at most half full. The highest bits of a hash select its first slot, so
 * growing reads and writes both arrays sequentially. Stateless.
 *
 * <pre>
 * slot:  63 hash 32 | 31 number of the entry, from 1 0        0 where there is none
 * </pre>
 */
public final class HashSlots {
    /** The number of entries that are prefetched and then looked up together. */
    public static final int MAX_FETCHED = 1 << 8;

    /** A smaller table is in the CPU cache anyway. */
    private static final int FEWEST_TO_FETCH = 1 << 15;

    private HashSlots() {}

    /** Returns the shift that turns a hash into its first slot. */
    public static int shift(long[] slots) {
        return Integer.numberOfLeadingZeros(slots.length) + 1;
    }

    public static long slot(int hash, int number) {
        return (long) hash << Integer.SIZE | number;
    }

    public static int hash(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    /** Returns the next power of two, at least 16. */
    public static int roundedUp(int entries) {
        return Integer.highestOneBit(Math.max(8, entries - 1)) << 1;
    }

    /** Returns these slots, or a larger table with the same entries, that has room for a number of entries. */
    public static long[] withRoom(long[] slots, int entries) {
        if (slots.length >= 2 * roundedUp(entries)) {
            return slots;
        }
        long[] larger = new long[2 * roundedUp(entries)];
        int shift = shift(larger);
        for (long slot : slots) {
            if (slot != 0) {
                int at = hash(slot) >>> shift;
                while (larger[at] != 0) {
                    at = (at + 1) & (larger.length - 1);
                }
                larger[at] = slot;
            }
        }
        return larger;
    }

    /** Prefetches the first slots of some hashes, so that the cache misses overlap. The result is meaningless. */
    public static long fetch(long[] slots, int[] hashes, int from, int to) {
        long all = 0;
        if (slots.length >= FEWEST_TO_FETCH) {
            int shift = shift(slots);
            for (int i = from; i < to; i++) {
                all += slots[hashes[i] >>> shift];
            }
        }
        return all;
    }
}
