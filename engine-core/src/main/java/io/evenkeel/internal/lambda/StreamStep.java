package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Constant;
import io.evenkeel.internal.record.Primitives;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a sequential stream does with one element. The terminal operation keeps its result in the last variables of the
 * {@link Fold}. Immutable.
 *
 * @param stages the maps and filters
 * @param type that of the elements after them
 * @param function the argument of the terminal operation, if it has one
 */
record StreamStep(
        List<Stage> stages,
        Class<?> type,
        Reduction reduction,
        @Nullable Stage function) implements Fold.Step {
    private static final Value ONE = new Constant(1, int.class);

    /** A function with the interface through which the stream calls it. */
    record Stage(Class<?> type, Value function, boolean isFilter) {
        Value apply(Calls calls, Value... arguments) {
            return calls.apply(type, function, List.of(arguments));
        }
    }

    /** The terminal operations. */
    enum Reduction {
        UNTIL_TRUE,
        UNTIL_FALSE,
        /** Its argument is no function, but the value that it searches for. */
        UNTIL_EQUAL,
        COUNT,
        SUM,
        COUNT_AND_SUM,
        COLLECT,
        COUNT_AND_COLLECT,
        REDUCE,
        /** These start from null, and are not understood if they meet one later. */
        REDUCE_FROM_FIRST,
        MIN,
        MAX,
        FIRST
    }

    @Override
    public boolean run(Calls calls, Value element, List<Value> variables) {
        ExecutionPath path = Objects.requireNonNull(calls.findings.path);
        int last = variables.size() - 1;
        if (reduction == Reduction.COLLECT || reduction == Reduction.COUNT_AND_COLLECT) {
            variables.set(last - 1, new Constant(0, int.class));
            variables.set(last, Value.Special.UNREAD);
        }
        Value value = element;
        for (Stage stage : stages) {
            Value result = stage.apply(calls, value);
            if (!stage.isFilter()) {
                value = result;
            } else if (path.holds(result, sign -> sign == 0)) {
                return true;
            }
        }
        return switch (reduction) {
            case UNTIL_TRUE, UNTIL_FALSE, UNTIL_EQUAL -> {
                Value matches = reduction == Reduction.UNTIL_EQUAL ? isWanted(calls, value) : call(calls, value);
                if (path.holds(matches, sign -> sign != 0) != (reduction == Reduction.UNTIL_FALSE)) {
                    variables.set(FoldBuilder.STATUS, ONE);
                }
                yield true;
            }
            case COUNT -> add(calls, variables, last, ONE);
            case SUM -> add(calls, variables, last, value);
            case COUNT_AND_SUM -> add(calls, variables, last - 1, ONE) && add(calls, variables, last, value);
            case COLLECT -> collect(calls, variables, value);
            case COUNT_AND_COLLECT -> add(calls, variables, last - 2, ONE) && collect(calls, variables, value);
            case REDUCE -> store(calls, variables, last, call(calls, variables.get(last), value));
            case REDUCE_FROM_FIRST, MIN, MAX, FIRST -> {
                if (reduction == Reduction.FIRST) {
                    variables.set(FoldBuilder.STATUS, ONE);
                }
                Value earlier = reduction == Reduction.FIRST ? null : found(calls, variables);
                Value result = earlier == null ? value : combine(calls, earlier, value);
                yield result != null
                        && !path.isNull(result)
                        && (type.isRecord()
                                ? storeRecord(calls, variables, result)
                                : store(calls, variables, last, result));
            }
        };
    }

    /** Returns the result of the earlier elements; null if there are none. */
    private @Nullable Value found(Calls calls, List<Value> variables) {
        ExecutionPath path = Objects.requireNonNull(calls.findings.path);
        if (!type.isRecord()) {
            Value last = variables.get(variables.size() - 1);
            return path.isNull(last) ? null : calls.values.convert(last, type);
        }
        int first = variables.size() - PartsRead.accessors(type).size();
        return path.holds(variables.get(first - 1), sign -> sign == 0)
                ? null
                : new Value.Struct(type, variables.subList(first, variables.size()));
    }

    private boolean storeRecord(Calls calls, List<Value> variables, Value record) {
        List<String> accessors = PartsRead.accessors(type);
        int first = variables.size() - accessors.size();
        variables.set(first - 1, ONE);
        boolean isStored = record.type() == type;
        for (int i = 0; i < accessors.size() && isStored; i++) {
            Value part = record instanceof Value.Input input
                    ? input.part(accessors.get(i), variables.get(first + i).type())
                    : record instanceof Value.Struct struct ? struct.parts().get(i) : null;
            isStored = store(calls, variables, first + i, part);
        }
        return isStored;
    }

    private Value isWanted(Calls calls, Value element) {
        ExecutionPath path = Objects.requireNonNull(calls.findings.path);
        Value wanted = Objects.requireNonNull(function).function();
        if (path.isNull(element)) {
            return ComparisonCalls.truth(false);
        }
        return type == Integer.class || type == Long.class
                ? ComparisonCalls.truth(path.areEqual(
                        calls.values.convert(element, long.class), calls.values.convert(wanted, long.class)))
                : calls.virtual(ExpressionBuilder.method(type, "equals", Object.class), List.of(element, wanted));
    }

    private Value call(Calls calls, Value... arguments) {
        return Objects.requireNonNull(function).apply(calls, arguments);
    }

    private @Nullable Value combine(Calls calls, Value earlier, Value value) {
        ExecutionPath path = Objects.requireNonNull(calls.findings.path);
        boolean isMin = reduction == Reduction.MIN;
        if (function == null) {
            return Objects.requireNonNull(path.expressions)
                    .invocation(
                            ExpressionBuilder.method(Math.class, isMin ? "min" : "max", type, type),
                            List.of(earlier, value));
        }
        Value result = call(calls, earlier, value);
        return reduction == Reduction.REDUCE_FROM_FIRST
                ? result
                : path.holds(result, sign -> isMin ? sign > 0 : sign < 0) ? value : earlier;
    }

    private static boolean add(Calls calls, List<Value> variables, int index, Value amount) {
        Class<?> sumType = variables.get(index).type();
        Value sum = Objects.requireNonNull(calls.findings.expressions())
                .operator("+", sumType, variables.get(index), calls.values.convert(amount, sumType));
        return store(calls, variables, index, sum);
    }

    /** Sets a variable, and returns false if its value is not understood. */
    private static boolean store(Calls calls, List<Value> variables, int index, @Nullable Value value) {
        if (value != null) {
            variables.set(
                    index, calls.values.convert(value, variables.get(index).type()));
        }
        return value != null;
    }

    private boolean collect(Calls calls, List<Value> variables, Value value) {
        int last = variables.size() - 1;
        variables.set(last - 1, ONE);
        return store(calls, variables, last, calls.values.convert(value, Primitives.box(type)));
    }
}
