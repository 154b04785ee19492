package io.evenkeel.internal.sort;

import java.util.function.IntPredicate;

/** Orders the rows that a sort has found equal by one signed word each, which is computed only if there are any. Confined to one thread. */
public final class TieBreaker {

    /** Computes the word of each row, by its position before the sort. */
    @FunctionalInterface
    public interface Words<E extends Exception> {
        long[] get() throws E;
    }

    private long[] pairs = {};
    private long[] work = {};

    /**
     * Reorders each run of ties within a segment.
     *
     * @param positions the result of the sort
     * @param starts the first index of each segment, followed by the number of rows
     * @param tiesWithPrevious tests an index of the result that is not the first of its segment
     */
    public <E extends Exception> void apply(
            int[] positions, int[] starts, IntPredicate tiesWithPrevious, Words<E> words) throws E {
        long[] known = null;
        for (int segment = 1; segment < starts.length; segment++) {
            for (int first = starts[segment - 1], end; first < starts[segment]; first = end) {
                end = first + 1;
                while (end < starts[segment] && tiesWithPrevious.test(end)) {
                    end++;
                }
                if (end - first > 1) {
                    known = known == null ? words.get() : known;
                    sort(positions, first, end - first, known);
                }
            }
        }
    }

    private void sort(int[] positions, int first, int count, long[] words) {
        if (pairs.length < 2 * count) {
            pairs = new long[2 * count];
            work = new long[pairs.length];
        }
        for (int i = 0; i < count; i++) {
            pairs[2 * i] = words[positions[first + i]] ^ Long.MIN_VALUE;
            pairs[2 * i + 1] = positions[first + i];
        }
        PointerSort.sort(pairs, 0, count, work, null);
        for (int i = 0; i < count; i++) {
            positions[first + i] = (int) pairs[2 * i + 1];
        }
    }
}
