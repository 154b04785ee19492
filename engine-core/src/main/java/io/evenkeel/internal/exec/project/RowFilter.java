package io.evenkeel.internal.exec.project;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the pending filters of a batch, and returns the positions of the rows that pass. Confined to the task's
 * thread.
 */
public final class RowFilter {

    private final @Nullable ColumnWork work;
    private final @Nullable RowValues chosen;
    private int[] positions = {};

    /** Consumes rows that have passed. */
    @FunctionalInterface
    public interface Action<E extends Exception> {

        /** Takes one or more positions, in an array that is reused. */
        void accept(int[] positions, int count) throws E;
    }

    private RowFilter(@Nullable ColumnWork work, @Nullable RowValues chosen) {
        this.work = work;
        this.chosen = chosen;
    }

    /** Returns the filter for rows like these; empty if a step is impure or captures mutable state. */
    public static Optional<RowFilter> of(ColumnRows rows) {
        if (rows.steps().isEmpty()) {
            return Optional.of(new RowFilter(null, null));
        }
        RowWork conditions = RowWork.ofSteps(rows.steps());
        return ColumnWork.withoutKeys(rows, conditions)
                .map(work -> new RowFilter(work, new RowValues(conditions, Batch.MAX_ROWS)));
    }

    /** Passes the rows that pass to an action, at most {@link Batch#MAX_ROWS} at a time, and returns their number. */
    @CanIgnoreReturnValue
    public <E extends Exception> int forEach(ColumnRows rows, Action<E> action) throws FailedRowException, E {
        positions = positions.length == 0 ? new int[Batch.MAX_ROWS] : positions;
        int passed = 0;
        for (int start = 0; start < rows.size(); start += Batch.MAX_ROWS) {
            int count = find(rows, start, Math.min(Batch.MAX_ROWS, rows.size() - start), positions);
            if (count > 0) {
                action.accept(positions, count);
            }
            passed += count;
        }
        return passed;
    }

    /** Stores the positions of the rows in a range of at most {@link Batch#MAX_ROWS} that pass, and returns their number. */
    public int find(ColumnRows rows, int start, int count, int[] into) throws FailedRowException {
        if (work == null || chosen == null) {
            Positions.ascend(rows.place(start), count, into);
            return count;
        }
        work.run(rows, start, count, chosen);
        System.arraycopy(chosen.positions, 0, into, 0, chosen.size);
        return chosen.size;
    }
}
