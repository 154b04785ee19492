package io.evenkeel.internal.vector;

import io.evenkeel.internal.memory.SpareArrays;

/**
 * The slots of an open-addressing table that is at most 5/8 full. The highest bits of a hash select
 * its first slot, so growing reads and writes both arrays sequentially. Stateless.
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
        return withRoom(slots, entries, SpareArrays.NONE);
    }

    /** Does the same with arrays from a pool, which gets the old slots if they are replaced. */
    public static long[] withRoom(long[] slots, int entries, SpareArrays arrays) {
        if (slots.length >= 2 * roundedUp(entries)) {
            return slots;
        }
        long[] larger = arrays.newLongs(2 * roundedUp(entries));
        long[] used = new long[Math.min(slots.length, MAX_FETCHED)];
        for (int from = 0; from < slots.length; from += used.length) {
            insert(used, collect(slots, from, used), larger);
        }
        arrays.release(slots);
        return larger;
    }

    /** Copies the used slots of a range, and returns their number. Whether a slot is used could not be predicted. */
    private static int collect(long[] slots, int from, long[] into) {
        int count = 0;
        for (int i = 0; i < into.length; i++) {
            long slot = slots[from + i];
            into[count] = slot;
            count += -(int) slot >>> (Integer.SIZE - 1);
        }
        return count;
    }

    private static void insert(long[] used, int count, long[] table) {
        int shift = shift(table);
        for (int i = 0; i < count; i++) {
            int at = hash(used[i]) >>> shift;
            while (table[at] != 0) {
                at = (at + 1) & (table.length - 1);
            }
            table[at] = used[i];
        }
    }

    /**
     * Finds for each of some hashes the first slot that is empty or has that hash. Adding entries moves it only
     * forward. Collisions cannot be predicted, so each round moves all pending hashes by one slot without a branch.
     */
    public static void seek(long[] slots, int[] hashes, int from, int to, int[] into) {
        int shift = shift(slots);
        for (int start = from; start < to; start += Long.SIZE) {
            long pending = 0;
            for (int i = start; i < Math.min(to, start + Long.SIZE); i++) {
                int at = hashes[i] >>> shift;
                long isOther = isOther(slots[at & (slots.length - 1)], hashes[i]);
                into[i] = at;
                pending |= isOther << (i - start);
            }
            while (pending != 0) {
                long next = 0;
                for (; pending != 0; pending &= pending - 1) {
                    int bit = Long.numberOfTrailingZeros(pending);
                    int i = start + bit;
                    int at = (into[i] + 1) & (slots.length - 1);
                    into[i] = at;
                    next |= isOther(slots[at], hashes[i]) << bit;
                }
                pending = next;
            }
        }
    }

    /** Returns 1 if a slot has an entry with another hash, and otherwise 0. */
    private static long isOther(long slot, int hash) {
        int differing = hash(slot) ^ hash;
        return (long) ((differing | -differing) & -(int) slot) >>> (Long.SIZE - 1);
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
