package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Vector;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates a pure function into columns, for rows that are picked from vectors of any length. Confined to the task's thread. */
public final class PickedField {

    private final PickedColumns rows;
    private final RowForm form;

    /** Null if the function only selects columns. */
    private final @Nullable FunctionEvaluator evaluator;

    private PickedField(int width, RowForm form, @Nullable FunctionEvaluator evaluator) {
        this.rows = new PickedColumns(width);
        this.form = form;
        this.evaluator = evaluator;
    }

    /** Returns the evaluator for rows of a form; empty if the function is impure or computes mutable values. */
    public static Optional<PickedField> of(RecordLoops records, SerializableFunction<Object, Object> function) {
        int width = records.form().columns().length();
        return Optional.ofNullable(records.reads().of(function).part())
                .map(form -> new PickedField(width, form, null))
                .or(() -> records.computed(function, width)
                        .map(computed -> new PickedField(
                                width, computed.rows().form(), new FunctionEvaluator(records, function, computed))));
    }

    /** Returns the layout of the results. */
    public RowForm form() {
        return form;
    }

    /**
     * Returns the results for at most a batch of positions, which are valid until the next call and while the arguments
     * do not change. Returns null if the function failed: it does so again row by row.
     */
    public Vector @Nullable [] evaluate(Vector[] columns, int[] positions, int count) {
        rows.pick(0, rows.vectors.length, columns, positions, count);
        return evaluator == null ? rows.vectors : evaluator.evaluate(rows.vectors, count, rows.allRows, count, true);
    }
}
