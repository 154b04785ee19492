package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.StepFusion;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.DeferredAdds;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Value;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Composes consecutive maps and filters into one function, like Spark's {@code CollapseProject}. A value between them
 * that no vector can hold, such as the array of a split or an {@code Optional}, is then local to that function. It
 * makes the same calls in the same order as the steps. Stateless.
 */
public final class CollapsedSteps {
    public static final int MAX_STEPS = 8;

    private CollapsedSteps() {}

    /** A row that has passed all filters, and may itself be null. */
    record Passed(Object row) {}

    private record Pass() implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) {
            return new Passed(row);
        }
    }

    private record Filtered(
            SerializablePredicate<Object> condition,
            SerializableFunction<Object, Object> rest,
            @Nullable Object rejected)
            implements SerializableFunction<Object, Object> {
        @Override
        @SuppressWarnings("NullAway") // results may be null
        public Object apply(Object row) throws Exception {
            return condition.test(row) ? rest.apply(row) : rejected;
        }
    }

    /** Returns the function whose result is {@link Passed}, or null where a filter rejects the row. */
    static SerializableFunction<Object, Object> of(List<RowWork.Step> steps) {
        return compose(steps, new Pass(), null);
    }

    /** Returns whether a task may evaluate some steps together for a whole batch, and their results fit into vectors. */
    public static boolean areVectorizable(List<RowWork.Step> steps, @Nullable InputShape rows) {
        SerializableFunction<Object, Object> function = of(steps);
        if (FunctionKey.withSharedVariables(function).isEmpty()) {
            return false;
        }
        Analysis analysis =
                LambdaAnalyzer.analyze(DeferredAdds.around(function, DeferredAdds.accumulatorsOf(function)), rows);
        return analysis.isPureInTask() && fitsVectors(analysis.result());
    }

    /** Returns whether a result fits into vectors if its input does. A task decides that by the actual columns. */
    public static boolean fitsVectors(Value result) {
        if (result instanceof Value.Struct struct) {
            return IntStream.range(0, struct.parts().size())
                    .allMatch(part -> fitsVectors(struct.parts().get(part))
                            || ComputedColumns.canHold(RecordShape.of(struct.type())
                                    .components()
                                    .get(part)
                                    .type()));
        } else if (result instanceof Value.Choice choice) {
            return choice.alternatives().stream().allMatch(CollapsedSteps::fitsVectors);
        }
        return result instanceof Value.Input
                || result instanceof Value.Special
                || result instanceof Value.Selected
                || result instanceof Value.ChangedRow
                || result instanceof Value.NarrowedRow
                || ComputedColumns.canHold(result.type())
                || (result instanceof Value.Instance created
                        && created.isLocal()
                        && RecordShape.isPlainBean(created.type()));
    }

    /** Returns the function of a {@code flatMap} that includes the steps before it. */
    static SerializableFunction<Object, Object> before(
            List<RowWork.Step> steps, SerializableFunction<Object, Object> expansion) {
        return compose(steps, expansion, List.of());
    }

    private static SerializableFunction<Object, Object> compose(
            List<RowWork.Step> steps, SerializableFunction<Object, Object> last, @Nullable Object rejected) {
        SerializableFunction<Object, Object> rest = last;
        for (int i = steps.size() - 1; i >= 0; i--) {
            SerializableFunction<Object, Object> function = steps.get(i).function();
            rest = function != null
                    ? new StepFusion.InTurn(function, rest)
                    : new Filtered(Objects.requireNonNull(steps.get(i).condition()), rest, rejected);
        }
        return rest;
    }
}
