package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A loop or a stream that reduces a list of the input to some variables, like Spark's {@code aggregate}. It is one
 * operation in the {@link Trace} of its function. Its step for one element has traces of its own, so that the branches of
 * different elements do not multiply. Thread-safe.
 *
 * <p>A step gets {@code Pair(row, Pair(element, variables))}, and returns the new variables. These are nested pairs, each of a
 * variable and the later ones. The first is an {@code int} that ends the fold unless it is 0. With a {@link #collector}, the
 * last two are an {@code int} that is 1 if the step passes a value to it, and that value.
 */
public final class Fold {
    static final Input ROW = Input.ROW.part(PartsRead.KEY, Object.class);

    private static final Input ELEMENT =
            Input.ROW.part(PartsRead.VALUE, Object.class).part(PartsRead.KEY, Object.class);

    /** The code for one element. Equal steps compute the same. */
    interface Step {
        /** Interprets it on a path, and replaces the variables that change. Returns false if it is not understood. */
        boolean run(Calls calls, Value element, List<Value> variables);
    }

    /** The number of earlier folds on the path, which tells apart two that create equal lists. */
    private final int ordinal;

    private final Input list;
    private final Value firstIndex;
    private final List<Class<?>> types;
    private final List<Value> initial;
    private final Step step;
    private final @Nullable ElementCollector collector;
    private final Map<List<?>, Trace> traces = new ConcurrentHashMap<>();

    Fold(
            int ordinal,
            Input list,
            Value firstIndex,
            List<Class<?>> types,
            List<Value> initial,
            Step step,
            @Nullable ElementCollector collector) {
        this.ordinal = ordinal;
        this.list = list;
        this.firstIndex = firstIndex;
        this.types = List.copyOf(types);
        this.initial = List.copyOf(initial);
        this.step = step;
        this.collector = collector;
    }

    /** Returns the list, which is not null. */
    public Input list() {
        return list;
    }

    /** Returns the index of the first element that it goes through. There are none if that is outside the list. */
    public Value firstIndex() {
        return firstIndex;
    }

    /** Returns the types of the variables. Each is a primitive type or a single value, except that of a collected value. */
    public List<Class<?>> types() {
        return types;
    }

    /** Returns the variables before the first element. */
    public Value initial() {
        return nested(initial);
    }

    /** Returns null if the fold has no result but its variables. */
    public @Nullable ElementCollector collector() {
        return collector;
    }

    /** Returns the value of a variable after the last element, if it is not null. The last one stands for the collector's result. */
    public Value.Expression result(int variable) {
        Class<?> type =
                collector != null && variable == types.size() - 1 ? collector.resultType() : types.get(variable);
        return new Value.Expression(Value.Expression.FOLD, null, List.of(new Value.Folded(this, variable)), type);
    }

    /** Returns an integer that is 0 if that value is null. */
    public Value.Expression presence(int variable) {
        return new Value.Expression(
                Value.Expression.FOLD_PRESENCE, null, List.of(new Value.Folded(this, variable)), int.class);
    }

    /** Returns the path of a step, given the shape of its input and the answers to its first tests. */
    public Trace traceStep(InputShape input, List<Boolean> answers) {
        List<?> key = List.of(input, answers);
        Trace known = traces.get(key);
        if (known == null) {
            known = ExecutionPath.trace(input, null, answers, this::interpretStep);
            traces.put(key, known);
        }
        return known;
    }

    private Analysis interpretStep(Findings findings) {
        List<Value> variables = new ArrayList<>();
        for (Class<?> type : types) {
            variables.add(variable(variables.size(), type));
        }
        try {
            Calls calls = new Calls(findings, Map.of());
            return step.run(calls, findings.typed(ELEMENT), variables)
                    ? findings.finish(calls.objects.resolve(nested(variables)))
                    : Analysis.opaque("has a step that is not understood");
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return LambdaAnalyzer.failed(e);
        }
    }

    /** Returns a variable in the input of a step. */
    static Input variable(int index, Class<?> type) {
        Input rest = Input.ROW.part(PartsRead.VALUE, Object.class);
        for (int i = 0; i <= index; i++) {
            rest = rest.part(PartsRead.VALUE, Object.class);
        }
        return rest.part(PartsRead.KEY, type);
    }

    /** Returns pairs, each of a value and the later ones. */
    static Value nested(List<Value> values) {
        Value rest = Value.Special.UNREAD;
        for (int i = values.size() - 1; i >= 0; i--) {
            rest = new Value.Struct(Pair.class, List.of(values.get(i), rest));
        }
        return rest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Fold fold
                && ordinal == fold.ordinal
                && list.equals(fold.list)
                && firstIndex.equals(fold.firstIndex)
                && types.equals(fold.types)
                && initial.equals(fold.initial)
                && step.equals(fold.step)
                && Objects.equals(collector, fold.collector);
    }

    @Override
    public int hashCode() {
        return ordinal;
    }
}
