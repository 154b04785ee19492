package io.evenkeel.internal.combine;

import io.evenkeel.internal.sort.PointerSort;

/** Puts places in the order of their hashes. Stateless. */
public final class HashOrder {

    /** About how many places share a bucket. */
    private static final int BUCKET_BITS = 3;

    private static final int MOST_BUCKET_BITS = 20;

    /** Larger buckets have hashes that are not spread. */
    private static final int INSERTION = 32;

    private HashOrder() {}

    /** The places from 0 to below {@code size}, by rising hash (unsigned); those of equal hash as they are. */
    public static int[] of(long[] hashes, int size) {
        int bits = Math.max(
                1, Math.min(MOST_BUCKET_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(size) - BUCKET_BITS));
        int shift = Long.SIZE - bits;
        int[] ends = new int[1 << bits];
        for (int i = 0; i < size; i++) {
            ends[(int) (hashes[i] >>> shift)]++;
        }
        int next = 0;
        for (int bucket = 0; bucket < ends.length; bucket++) {
            int count = ends[bucket];
            ends[bucket] = next;
            next += count;
        }
        int[] order = new int[size];
        for (int i = 0; i < size; i++) {
            order[ends[(int) (hashes[i] >>> shift)]++] = i;
        }
        int start = 0;
        for (int end : ends) {
            if (end - start > INSERTION) {
                sort(hashes, order, start, end);
            } else {
                insert(hashes, order, start, end);
            }
            start = end;
        }
        return order;
    }

    private static void insert(long[] hashes, int[] order, int start, int end) {
        for (int i = start + 1; i < end; i++) {
            int place = order[i];
            long hash = hashes[place];
            int to = i;
            while (to > start && Long.compareUnsigned(hashes[order[to - 1]], hash) > 0) {
                order[to] = order[to - 1];
                to--;
            }
            order[to] = place;
        }
    }

    private static void sort(long[] hashes, int[] order, int start, int end) {
        int count = end - start;
        long[] pairs = new long[2 * count];
        for (int i = 0; i < count; i++) {
            pairs[2 * i] = hashes[order[start + i]];
            pairs[2 * i + 1] = order[start + i];
        }
        PointerSort.sort(pairs, count, new long[2 * count]);
        for (int i = 0; i < count; i++) {
            order[start + i] = (int) pairs[2 * i + 1];
        }
    }
}
