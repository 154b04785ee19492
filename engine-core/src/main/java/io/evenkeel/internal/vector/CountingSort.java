package io.evenkeel.internal.vector;

/** A stable counting sort of rows by small integers. Stateless. */
public final class CountingSort {
    /** Up to here the counters stay in the first-level cache. */
    private static final int MAX_CACHED_NUMBERS = 1 << 12;

    private static final int CHUNK = 1 << 10;

    private CountingSort() {}

    /**
     * Stores the positions of the rows in sorted order.
     *
     * @param numbers the sort key of each row, from -1 to {@code bound - 1}
     * @return the offset of the rows of each key from 0 on, followed by the end of the last ones
     */
    public static int[] order(int[] numbers, int count, int bound, int[] into) {
        int[] starts = new int[bound + 2];
        count(numbers, count, starts);
        sum(starts);
        if (bound <= MAX_CACHED_NUMBERS) {
            place(numbers, count, starts, into);
        } else {
            placeInChunks(numbers, count, starts, 1, into);
        }
        return starts;
    }

    private static void count(int[] numbers, int count, int[] counts) {
        for (int row = 0; row < count; row++) {
            counts[numbers[row] + 2]++;
        }
    }

    private static void sum(int[] counts) {
        for (int i = 1; i < counts.length; i++) {
            counts[i] += counts[i - 1];
        }
    }

    private static void place(int[] numbers, int count, int[] next, int[] into) {
        for (int row = 0; row < count; row++) {
            into[next[numbers[row] + 1]++] = row;
        }
    }

    /**
     * Stores the position of each row at {@code next[number + offset]++}. It finds many targets before it stores to
     * any, because a CPU that does not speculate past a store with an unknown address would have one cache miss after
     * the other.
     */
    public static void placeInChunks(int[] numbers, int count, int[] next, int offset, int[] into) {
        int[] targets = new int[CHUNK];
        for (int first = 0; first < count; first += CHUNK) {
            placeChunk(numbers, first, Math.min(CHUNK, count - first), next, offset, targets, into);
        }
    }

    private static void placeChunk(
            int[] numbers, int first, int size, int[] next, int offset, int[] targets, int[] into) {
        for (int i = 0; i < size; i++) {
            targets[i] = next[numbers[first + i] + offset]++;
        }
        for (int i = 0; i < size; i++) {
            into[targets[i]] = first + i;
        }
    }
}
