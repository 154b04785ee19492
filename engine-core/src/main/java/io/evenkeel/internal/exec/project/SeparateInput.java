package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkPlan;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one aggregation input apart from the others: memoised or on vectors, and otherwise by its own loop of
 * calls. Confined to the task's thread.
 */
final class SeparateInput {
    private final WorkPlan.Further plan;
    private final SerializableFunction<Object, Object> function;

    /** The number of columns for which the next two fields are planned. */
    private int width = -1;

    private RowForm results = new RowForm.Unread();

    /** Null if the function has to be called. */
    private @Nullable FunctionEvaluator evaluator;

    SeparateInput(WorkPlan.Further plan, RowWork work) {
        this.plan = plan;
        this.function = Objects.requireNonNull(work.inputs().get(plan.input()).function());
    }

    /** Evaluates the input for the selected rows. */
    void run(ColumnRows rows, RowValues into) throws FailedRowException {
        if (into.size() == 0) {
            return;
        }
        Vector[] columns = rows.columns();
        if (width != columns.length) {
            planFor(columns.length);
        }
        Vector[] computed = evaluator == null
                ? null
                : evaluator.evaluate(columns, rows.end(), into.positions(), into.size(), false);
        if (computed == null || !into.copy(plan.input(), results, computed)) {
            evaluator = null;
            plan.loops().run(columns, into, plan.input(), plan.kind());
        }
    }

    private void planFor(int columns) {
        width = columns;
        evaluator = null;
        RecordLoops arguments = plan.arguments();
        if (arguments != null) {
            arguments.computed(function, columns).ifPresent(computed -> {
                results = computed.rows().form();
                evaluator = new FunctionEvaluator(arguments, function, computed);
            });
        }
    }
}
