package io.evenkeel.internal.vector;

/** Puts rows in the order of small numbers that they have; those of one number keep theirs. Stateless. */
public final class CountingSort {
    private CountingSort() {}

    /**
     * Puts the places of so many rows into an array.
     *
     * @param numbers of the rows, from -1 to below a bound
     * @return where those of each number from 0 on begin there, and where the last ones end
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
