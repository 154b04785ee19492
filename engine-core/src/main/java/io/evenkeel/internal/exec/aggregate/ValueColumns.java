package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import org.jspecify.annotations.Nullable;

/** Copies the values of an aggregation that are columns of its input into a batch. Confined to the task's thread. */
final class ValueColumns {
    private final BatchBuilder types;

    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private final int input;
    private @Nullable RecordLoops loops;
    private @Nullable RowProjection projection;
    private @Nullable Batch copied;

    /**
     * @param types chooses the row type; must be empty during {@link #copy}
     * @param input the index of the input that it copies
     */
    ValueColumns(BatchBuilder types, int input) {
        this.input = input;
        this.types = types;
    }

    /**
     * Returns the input in a reused batch that is valid as long as the rows; null if it has to be copied as
     * objects.
     */
    @Nullable
    Batch copy(RowValues rows) {
        LateValues late = rows.late(input);
        RowForm form = late == null ? null : late.copied();
        if (form == null) {
            return null;
        }
        if (loops == null || !loops.form().equals(form)) {
            loops = RecordLoops.of(form);
            projection = null;
            copied = null;
        }
        int[] positions = rows.positions();
        ColumnRows values = new ColumnRows(loops, rows.columns(), positions[rows.size() - 1] + 1, null);
        projection = projection != null
                ? projection
                : RowProjection.of(values, SameValue.function()).orElse(null);
        if (projection == null) {
            return null;
        } else if (copied != null
                && matcher.matches(types.rowType(), copied.rowType())
                && projection.project(values, positions, rows.size(), copied)) {
            return copied;
        }
        types.widen(values.row(positions[0]));
        copied = new Batch(types.rowType());
        return projection.project(values, positions, rows.size(), copied) ? copied : null;
    }
}
