package io.evenkeel.internal.vector;

/**
 * The slots of a table with open addressing, half of which are used at most. An entry is looked for from the place that the
 * highest bits of its hash name, so that growing goes through both arrays from front to back. Stateless.
 *
 * <pre>
 * slot:  63 hash 32 | 31 number of the entry, from 1 0        0 where there is none
 * </pre>
 */
public final class HashSlots {
    /** So many entries are fetched, and then looked up, at a time. */
    public static final int MOST_FETCHED = 1 << 8;

    /** Fewer are near the processor anyway. */
    private static final int FEWEST_TO_FETCH = 1 << 15;

    private HashSlots() {}

    /** By how many bits a hash is shifted to name a place. */
    public static int shift(long[] slots) {
        return Integer.numberOfLeadingZeros(slots.length) + 1;
    }

    public static long slot(int hash, int number) {
        return (long) hash << Integer.SIZE | number;
    }

    public static int hash(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    /** The least power of two that is no less. */
    public static int roundedUp(int entries) {
        return Integer.highestOneBit(Math.max(8, entries - 1)) << 1;
    }

    /** These slots, or more with the same entries, so that there is room for so many. */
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

    /** Reads the places of some hashes: the processor waits for all at a time, where lookups would one after the other. */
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
