package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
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

    private RowFilter(@Nullable ColumnWork work, @Nullable RowValues chosen) {
        this.work = work;
        this.chosen = chosen;
    }

    /** Returns the filter for rows like these; empty if a step is impure or captures mutable state. */
    public static Optional<RowFilter> of(ColumnRows rows, int mostRows) {
        if (rows.steps().isEmpty()) {
            return Optional.of(new RowFilter(null, null));
        }
        RowWork conditions = RowWork.ofSteps(rows.steps());
        return ColumnWork.withoutKeys(rows, conditions)
                .map(work -> new RowFilter(work, new RowValues(conditions, mostRows)));
    }

    /** Stores the positions of the rows in a range that pass, and returns their number. */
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
