package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure map step whose new values fit into vectors, and the filters before it, for a whole batch. The
 * results stay columnar, and the outcome of the filters becomes a column. Confined to the task's thread.
 */
final class ComputedStep {

    private final ComputedColumns computed;
    private final RowFilter conditions;
    private final List<RowWork.Step> steps;
    private final int[] positions = new int[Batch.MAX_ROWS];
    private final FunctionEvaluator evaluator;
    private final Vector passed = new Vector();

    /** Whether calling the function for each row also pays. */
    private final boolean computesEachRow;

    private ComputedStep(
            ColumnRows rows,
            SerializableFunction<Object, Object> function,
            ComputedColumns computed,
            RowFilter conditions,
            boolean allowsStrings) {
        this.computesEachRow = computed.areNumbers()
                || (allowsStrings
                        && (computed.rows().form() instanceof RowForm.Struct
                                || computed.rows().form() instanceof RowForm.Elements));
        this.evaluator = new FunctionEvaluator(rows.records(), function, computed);
        this.computed = computed;
        this.conditions = conditions;
        this.steps = rows.steps().isEmpty()
                ? List.of()
                : List.of(RowWork.Step.selecting(
                        rows.columns().length + computed.types().size(), computed.rows()));
    }

    /** Returns the step for rows like these; empty if a different order of calls could be observed. */
    static Optional<ComputedStep> of(
            ColumnRows rows, SerializableFunction<Object, Object> function, boolean allowsStrings) {
        if (rows.isMapped() || !rows.steps().stream().allMatch(step -> step.of() != null && step.isPure())) {
            return Optional.empty();
        }
        return rows.records()
                .computed(function, rows.columns().length)
                .flatMap(computed -> RowFilter.of(rows)
                        .map(conditions -> new ComputedStep(rows, function, computed, conditions, allowsStrings)));
    }

    /**
     * Returns the mapped rows at the same positions. Returns null if the step does not pay any more, or if a function
     * failed, as it will again row by row.
     */
    @Nullable
    ColumnRows apply(ColumnRows rows) {
        if (rows.size() > Batch.MAX_ROWS) {
            return null;
        }
        int count;
        try {
            count = conditions.find(rows, 0, rows.size(), positions);
        } catch (FailedRowException e) {
            return null;
        }
        Vector[] columns = evaluator.evaluate(rows.columns(), rows.end(), positions, count, computesEachRow);
        if (columns == null) {
            return null;
        }
        if (!steps.isEmpty()) {
            long[] met = passed.open(rows.end());
            Arrays.fill(met, 0, rows.end(), 0);
            for (int row = 0; row < count; row++) {
                met[positions[row]] = 1;
            }
            columns = Arrays.copyOf(columns, columns.length + 1);
            columns[columns.length - 1] = passed;
        }
        return rows.with(columns, steps, computed.rows());
    }
}
