package io.evenkeel.internal.vector;

/** A stable counting sort of rows by small integers. Stateless. */
public final class CountingSort {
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
        place(numbers, count, starts, into);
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
}
