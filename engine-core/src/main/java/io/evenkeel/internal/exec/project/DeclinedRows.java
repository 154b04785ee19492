package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The rows of a batch that a {@link VectorizedFunction} leaves to calls, because they take a path that it does not
 * understand or have a string that does not parse. Confined to the task's thread.
 */
final class DeclinedRows {
    /** The evaluation ends if it declines more than one in so many rows, plus a few. */
    private static final int ROWS_PER_CALL = 8;

    private static final int FREE_CALLS = 128;

    private final BitSet positions = new BitSet();
    private int allowance;
    private long additions;

    /** Starts a batch of so many rows. Until the first call, no row may be declined. */
    void allow(int rows) {
        positions.clear();
        allowance = Math.min(
                Batch.MAX_ROWS, (additions == 0 ? Math.max(allowance, FREE_CALLS) : allowance) + rows / ROWS_PER_CALL);
    }

    /** Declines the row at a position, or ends the evaluation if there are too many. */
    void add(int position) {
        NotVectorizableException.unless(contains(position) || allowance-- > 0);
        positions.set(position);
        additions++;
    }

    /** Returns whether so many more rows may be declined. */
    boolean allows(int rows) {
        return rows <= allowance;
    }

    boolean contains(int position) {
        return positions.get(position);
    }

    /** Returns a number that changes with each call of {@link #add}. */
    long version() {
        return additions;
    }

    int[] toArray() {
        return positions.isEmpty() ? new int[0] : positions.stream().toArray();
    }

    /** Returns the first {@code count} of some positions, without the declined ones. */
    int[] others(int[] all, int count) {
        int[] others = new int[count];
        int found = 0;
        for (int i = 0; i < count; i++) {
            others[found] = all[i];
            found += contains(all[i]) ? 0 : 1;
        }
        return Arrays.copyOf(others, found);
    }
}
