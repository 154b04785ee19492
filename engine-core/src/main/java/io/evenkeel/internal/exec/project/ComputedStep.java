package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.DeferredAdds;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.stats.LongAccumulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure map step whose new values fit into vectors, and the filters before it, for a whole batch. The
 * results stay columnar, and the outcome of the filters becomes a column. Confined to the task's thread.
 */
final class ComputedStep {

    private final RowFilter conditions;
    private final List<RowWork.Step> steps;
    private final int[] positions = new int[Batch.MAX_ROWS];
    private final FunctionEvaluator evaluator;
    private final SelectionColumn passed = new SelectionColumn();

    /** Whether calling the function for each row also pays. */
    private final boolean computesEachRow;

    /** Creates the rows that are passed on. */
    private final RecordLoops results;

    /**
     * The column that is 0 where a filter among {@link CollapsedSteps} has rejected a row or a null is dropped, or -1.
     */
    private final int presence;

    private final List<Addition> additions = new ArrayList<>();

    /** The number of the last rows that the function was evaluated for. */
    private int count;

    /** The column with what the function adds to an accumulator. */
    private record Addition(LongAccumulator accumulator, int column) {}

    private ComputedStep(
            ColumnRows rows,
            SerializableFunction<Object, Object> function,
            ComputedColumns computed,
            RowFilter conditions,
            List<LongAccumulator> accumulators,
            boolean encodesStrings,
            BooleanSupplier dropsNull) {
        RowForm form = computed.rows().form();
        for (LongAccumulator accumulator : accumulators) {
            additions.add(
                    new Addition(accumulator, ((RowForm.Column) form.parts().get(1)).number()));
            form = form.parts().get(0);
        }
        boolean isCollapsed = form.valueType() == CollapsedSteps.Passed.class;
        if (form instanceof RowForm.OrNull nullable && (isCollapsed || dropsNull.getAsBoolean())) {
            this.presence = nullable.number();
            form = nullable.form();
        } else {
            this.presence = -1;
        }
        form = isCollapsed ? form.parts().get(0) : form;
        // No generated loop can hold a function without a key, so its alternative is single rows.
        this.computesEachRow = computed.areNumbers()
                || ((form instanceof RowForm.Struct || form instanceof RowForm.Elements)
                        && (encodesStrings || FunctionKey.of(function).isEmpty()));
        this.evaluator = new FunctionEvaluator(rows.records(), function, computed);
        this.results = computed.rows().on(form);
        this.conditions = conditions;
        this.steps = rows.steps().isEmpty() && presence < 0
                ? List.of()
                : List.of(RowWork.Step.selecting(
                        rows.columns().length + computed.types().size(), results));
    }

    /**
     * Returns the step for rows like these; empty if a different order of calls could be observed.
     *
     * @param dropsNull whether the step may drop the results that are null
     */
    static Optional<ComputedStep> of(
            ColumnRows rows,
            SerializableFunction<Object, Object> function,
            boolean encodesStrings,
            BooleanSupplier dropsNull) {
        if (rows.isMapped() || !rows.steps().stream().allMatch(step -> step.of() != null && step.isPure())) {
            return Optional.empty();
        }
        List<LongAccumulator> accumulators = DeferredAdds.accumulatorsOf(function);
        SerializableFunction<Object, Object> deferring = DeferredAdds.around(function, accumulators);
        return rows.records()
                .computed(deferring, rows.columns().length)
                .flatMap(computed -> RowFilter.of(rows)
                        .map(conditions -> new ComputedStep(
                                rows, deferring, computed, conditions, accumulators, encodesStrings, dropsNull)));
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
            passed.select(rows, positions, count, presence < 0 ? null : columns[presence]);
            columns = passed.after(columns);
        }
        return rows.with(columns, steps, results);
    }

    /** Updates the accumulators for the first rows of the last result, which a sink has consumed. */
    void commit(ColumnRows mapped, int consumed) {
        int end = mapped.place(consumed);
        for (Addition addition : additions) {
            long[] amounts = mapped.columns()[addition.column()].words(mapped.end());
            long sum = 0;
            for (int i = 0; i < count && positions[i] < end; i++) {
                sum += amounts[positions[i]];
            }
            addition.accumulator().add(sum);
        }
    }
}
