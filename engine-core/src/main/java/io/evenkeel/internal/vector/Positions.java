package io.evenkeel.internal.vector;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Writes and recognises runs of consecutive positions, as an unfiltered batch has them. Both use a table, because the JVM
 * copies and compares arrays with vector instructions, which it does not use for a loop that counts. Stateless.
 */
public final class Positions {

    private static final int[] ASCENDING =
            IntStream.range(0, 4 * Batch.MAX_ROWS).toArray();

    private Positions() {}

    /** Fills the start of an array with {@code count} consecutive integers. */
    public static void ascend(int first, int count, int[] into) {
        if (isInTable(first, count)) {
            System.arraycopy(ASCENDING, first, into, 0, count);
            return;
        }
        for (int i = 0; i < count; i++) {
            into[i] = first + i;
        }
    }

    /** Returns true only if {@code positions[from..to)} are consecutive and not empty. Large positions yield false. */
    public static boolean areConsecutive(int[] positions, int from, int to) {
        if (from >= to) {
            return false;
        }
        int first = positions[from];
        int count = to - from;
        return positions[to - 1] - first == count - 1
                && isInTable(first, count)
                && Arrays.equals(positions, from, to, ASCENDING, first, first + count);
    }

    private static boolean isInTable(int first, int count) {
        return first >= 0 && count >= 0 && first <= ASCENDING.length - count;
    }

    /** Stores the positions of a range whose mark is 1 rather than 0, without a branch, and returns their number. */
    public static int ofMarked(long[] marks, int from, int count, int[] into) {
        int found = 0;
        for (int at = from; at < from + count; at++) {
            into[found] = at;
            found += (int) marks[at];
        }
        return found;
    }

    /** Copies the first words to their positions in another array. */
    public static void scatter(long[] words, int[] positions, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[positions[row]] = words[row];
        }
    }

    /** Keeps the positions whose mark is 1 rather than 0, and returns their number. */
    public static int retainMarked(long[] marks, int[] positions, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int position = positions[i];
            positions[kept] = position;
            kept += (int) marks[position];
        }
        return kept;
    }
}
