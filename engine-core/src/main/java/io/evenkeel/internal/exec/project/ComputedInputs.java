package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkPlan;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Turns the {@link LateValues} of an aggregation into columns where that needs no call for each row, so that their
 * accumulators read them like columns of the source. Confined to the task's thread.
 */
final class ComputedInputs {
    /** @param callsEachRow whether a loop of calls may compute it, which is so if that creates no objects either */
    private record Input(int index, FunctionEvaluator evaluator, boolean callsEachRow) {}

    private final RecordLoops records;
    private final WorkPlan plan;
    private final RowWork work;

    /** The inputs that are left to their accumulators after all. */
    private final BitSet called = new BitSet();

    private final List<Input> inputs = new ArrayList<>();
    private Map<Integer, LateValues> late = Map.of();

    /** The number of columns for which the inputs are planned. */
    private int width = -1;

    ComputedInputs(RecordLoops records, RowWork work, WorkPlan plan) {
        this.records = records;
        this.work = work;
        this.plan = plan;
    }

    /** Passes the late values of the selected rows on. */
    void leave(ColumnRows rows, RowValues into) {
        Vector[] columns = rows.columns();
        if (width != columns.length) {
            plan(columns.length);
        }
        for (Input input : inputs) {
            columns = input.evaluator().evaluate(columns, rows.end(), into.positions, into.size, input.callsEachRow());
            if (columns == null) {
                called.set(input.index());
                width = -1;
                into.leave(plan.late(), rows.columns());
                return;
            }
        }
        into.leave(late, columns);
    }

    private void plan(int columns) {
        width = columns;
        inputs.clear();
        late = new HashMap<>(plan.late());
        int next = columns;
        for (int index = 0; index < work.inputs().size(); index++) {
            LateValues values = late.get(index);
            if (values == null
                    || values.copied() != null
                    || called.get(index)
                    || work.inputs().get(index).kind() != RowWork.Kind.LATE) {
                continue;
            }
            SerializableFunction<Object, Object> function = Objects.requireNonNullElse(values.input(), values.value());
            RecordLoops arguments = values.input() == null
                    ? records
                    : records.after(values.value()).orElse(null);
            ComputedColumns computed = arguments == null
                    ? null
                    : arguments.computed(function, next).orElse(null);
            if (arguments == null || computed == null) {
                continue;
            }
            RecordLoops results = computed.rows();
            boolean vectorizes = VectorizedFunction.pays(arguments.form(), computed);
            // The accumulator would otherwise create the objects that the function only passes on.
            if (vectorizes || results.form().createsObjects(results.form().columns())) {
                inputs.add(new Input(index, new FunctionEvaluator(arguments, function, computed), !vectorizes));
                late.put(
                        index,
                        new LateValues(
                                results.form(), results.assembler(), SameValue.function(), null, results.form()));
                next += computed.types().size();
            }
        }
    }
}
