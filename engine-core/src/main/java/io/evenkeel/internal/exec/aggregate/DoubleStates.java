package io.evenkeel.internal.exec.aggregate;

import java.util.Arrays;

/**
 * One row of doubles per group, in which each of several {@link GroupedDoubles} has some adjacent slots. All aggregates of a group
 * then cost one cache miss. The slots start as -0.0, the identity of addition. Confined to the task's thread.
 */
final class DoubleStates {

    /** The rows, one after another. */
    double[] values = {};

    private int width;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    /** Adds slots to the rows, of which there must be none yet. Returns the offset of the first. */
    int reserve(int slots) {
        width += slots;
        return width - slots;
    }

    int width() {
        return width;
    }

    /** Grows to this many groups, unless it has them. */
    void resize(int groups) {
        int before = values.length;
        int length = Math.multiplyExact(groups, width);
        if (length > before) {
            values = Arrays.copyOf(values, length);
            Arrays.fill(values, before, length, -0.0);
        }
    }

    /** Loads one slot of some groups, so that the cache misses overlap more than in a long loop. */
    void prefetch(int[] groups, int count, int offset) {
        for (int row = 0; row < count && values.length > GroupedAccumulator.CACHED_GROUPS; row++) {
            touched += Double.doubleToRawLongBits(values[GroupedAccumulator.id(groups[row]) * width + offset]);
        }
    }
}
