package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.ElementCollector.Barrier;
import io.evenkeel.internal.lambda.ElementCollector.Terminal;
import io.evenkeel.internal.lambda.StreamStep.Reduction;
import io.evenkeel.internal.lambda.StreamStep.Stage;
import io.evenkeel.internal.lambda.Value.Constant;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.OptionalOf;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a stream of a {@linkplain InputShape#elementType scanned list} into a {@link Fold} on a traced path. Confined to one thread. */
final class StreamFolds {
    private static final Value ZERO = new Constant(0L, long.class);

    private final ExecutionPath path;

    /** The streams that have not been operated upon. Any other use of one ends the path. */
    private final IdentityHashMap<Value, Pipeline> streams = new IdentityHashMap<>();

    private final IdentityHashMap<Value, ElementCollector> collectors = new IdentityHashMap<>();

    StreamFolds(ExecutionPath path) {
        this.path = path;
    }

    /** Returns the result of a call that is a part of such a stream; otherwise null. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        if (Modifier.isStatic(method.getModifiers())) {
            String name = ExpressionBuilder.nameOf(method);
            return name.equals("String.join") ? join(arguments.get(0), arguments.get(1)) : ofFactory(name, arguments);
        }
        Value receiver = arguments.get(0);
        Pipeline pipeline = streams.remove(receiver);
        if (pipeline != null) {
            return pipeline.call(method, arguments.subList(1, arguments.size()));
        }
        return switch (method.getName()) {
            case "stream" -> onList(receiver, Pipeline::stream);
            case "get" -> onList(receiver, list -> list.elementAt(arguments.get(1)));
            case "contains" -> onList(receiver, list -> list.contains(arguments.get(1)));
            default -> null;
        };
    }

    /** Returns whether a value is the result of {@code Collectors.toList()}. */
    boolean isListCollector(Value value) {
        ElementCollector collector = collectors.get(value);
        return collector != null && collector.terminal() == Terminal.COLLECT_TO_LIST;
    }

    /** Returns the result of an operation on a scanned list that is not null; null for any other value. */
    private @Nullable Value onList(Value list, Function<Pipeline, @Nullable Value> operation) {
        Class<?> elements = path.foldedElementType(list);
        return elements == null ? null : operation.apply(new Pipeline((Input) list, elements));
    }

    private @Nullable Value join(Value delimiter, Value list) {
        return delimiter instanceof Value.Captured constant && constant.object() instanceof String string
                ? onList(list, strings -> strings.collect(Terminal.JOINING, List.of(string, "", "")))
                : null;
    }

    private @Nullable Value ofFactory(String name, List<Value> arguments) {

        if (!name.equals("Collectors.toList") && !name.equals("Collectors.joining")) {
            return null;
        }
        List<String> strings = new ArrayList<>(List.of("", "", ""));
        for (int i = 0; i < arguments.size(); i++) {
            if (!(arguments.get(i) instanceof Value.Captured constant && constant.object() instanceof String string)) {
                return null;
            }
            strings.set(i, string);
        }
        Value collector = new Value.Callbacks(Collector.class, List.of());
        Terminal terminal = name.equals("Collectors.toList") ? Terminal.COLLECT_TO_LIST : Terminal.JOINING;
        collectors.put(collector, new ElementCollector(List.of(), terminal, strings));
        return collector;
    }

    /** The operations of a stream so far. */
    private final class Pipeline {
        private final FoldBuilder fold;
        private final List<Stage> stages = new ArrayList<>();
        private final List<Barrier> barriers = new ArrayList<>();

        /** The type of the elements after the stages; a primitive one in a stream of numbers. */
        private Class<?> type;

        Pipeline(Input list, Class<?> type) {
            this.fold = new FoldBuilder(path, list);
            this.type = type;
        }

        Value stream() {
            Value stream = new Value.Container(Stream.class, Special.UNSET, null);
            streams.put(stream, this);
            return stream;
        }

        /** Returns the result of {@link List#get}, or null if that throws. */
        @Nullable
        Value elementAt(Value index) {
            fold.startAt(index);
            return optional(Reduction.FIRST, null) instanceof OptionalOf found && !found.equals(OptionalOf.EMPTY)
                    ? found.value()
                    : null;
        }

        /** Returns the result of {@link List#contains} for a single value of the class of the elements; otherwise null. */
        @Nullable
        Value contains(Value wanted) {
            return wanted.type() == type && LogicalType.isSingleValue(type) && !path.isNull(wanted)
                    ? ComparisonCalls.truth(
                            !isComplete(Reduction.UNTIL_EQUAL, new Stage(type, fold.capture(wanted), true)))
                    : null;
        }

        @Nullable
        Value call(Method method, List<Value> operands) {
            String name = method.getName();
            if (operands.isEmpty()) {
                return withoutArguments(name);
            }
            Value function = operands.get(operands.size() - 1);
            ElementCollector collector = collectors.get(function);
            if (collector != null) {
                return collect(collector.terminal(), collector.strings());
            } else if (!barriers.isEmpty()
                    || !(function instanceof Value.Closure || ComparatorCalls.isModel(function))) {
                return null;
            }
            Stage stage = new Stage(method.getParameterTypes()[operands.size() - 1], fold.capture(function), true);
            return switch (name) {
                case "filter" -> add(stage, type);
                case "map", "mapToObj", "mapToInt", "mapToLong", "mapToDouble" ->
                    function instanceof Value.Closure closure
                            ? add(
                                    new Stage(stage.type(), stage.function(), false),
                                    closure.target().instantiated().returnType())
                            : null;
                case "anyMatch" -> ComparisonCalls.truth(!isComplete(Reduction.UNTIL_TRUE, stage));
                case "noneMatch" -> ComparisonCalls.truth(isComplete(Reduction.UNTIL_TRUE, stage));
                case "allMatch" -> ComparisonCalls.truth(isComplete(Reduction.UNTIL_FALSE, stage));
                case "min" -> optional(Reduction.MIN, stage);
                case "max" -> optional(Reduction.MAX, stage);
                case "reduce" ->
                    operands.size() == 1
                            ? optional(Reduction.REDUCE_FROM_FIRST, stage)
                            : operands.size() == 2 && LogicalType.isSingleValue(type)
                                    ? reduce(Reduction.REDUCE, stage, type, operands.get(0))
                                    : null;
                default -> null;
            };
        }

        private @Nullable Value withoutArguments(String name) {
            boolean needsAll = !barriers.isEmpty();
            return switch (name) {
                case "boxed" -> {
                    type = Primitives.box(type);
                    yield stream();
                }
                case "sorted", "distinct" -> {
                    barriers.add(name.equals("sorted") ? Barrier.SORTED : Barrier.DISTINCT);
                    yield LogicalType.isSingleValue(type) ? stream() : null;
                }
                case "toList" -> collect(Terminal.TO_LIST, List.of());
                case "count" ->
                    needsAll ? collect(Terminal.COUNT, List.of()) : reduce(Reduction.COUNT, null, long.class, ZERO);
                case "sum" ->
                    type == double.class
                            ? collect(Terminal.SUM, List.of())
                            : needsAll ? null : reduce(Reduction.SUM, null, type, new Constant(0, type));
                case "average" -> needsAll ? null : average();
                case "min" -> needsAll ? null : optional(Reduction.MIN, null);
                case "max" -> needsAll ? null : optional(Reduction.MAX, null);
                case "findFirst" -> needsAll ? null : optional(Reduction.FIRST, null);
                default -> null;
            };
        }

        private Value add(Stage stage, Class<?> results) {
            stages.add(stage);
            type = results;
            return stream();
        }

        private void finish(Reduction reduction, @Nullable Stage last, @Nullable ElementCollector collector) {
            fold.finish(new StreamStep(List.copyOf(stages), type, reduction, last), collector);
        }

        /** Returns whether a search goes through all elements. */
        private boolean isComplete(Reduction search, Stage predicate) {
            finish(search, predicate, null);
            return fold.hasStatus(0);
        }

        private Value reduce(Reduction reduction, @Nullable Stage function, Class<?> result, Value identity) {
            int variable = fold.declare(result, identity);
            finish(reduction, function, null);
            return fold.result(variable);
        }

        private @Nullable Value optional(Reduction reduction, @Nullable Stage function) {
            if (!LogicalType.isSingleValue(type)) {
                return optionalRecord(reduction, function);
            }
            Value result = reduce(reduction, function, Primitives.box(type), Special.NULL);
            result = result != Special.NULL && type.isPrimitive() ? cast(result, type) : result;
            return result == null ? null : new OptionalOf(result);
        }

        /** A record of single values has a variable that is 0 until one is found, and one for each component. */
        private @Nullable Value optionalRecord(Reduction reduction, @Nullable Stage function) {
            List<RecordShape.Component> components =
                    RecordShape.isPlain(type) ? RecordShape.of(type).components() : List.of();
            if (components.isEmpty()
                    || !components.stream().allMatch(component -> LogicalType.isSingleValue(component.type()))) {
                return null;
            }
            int isFound = fold.declare(int.class, new Constant(0, int.class));
            components.forEach(component -> fold.declare(component.type(), Special.UNREAD));
            finish(reduction, function, null);
            if (path.holds(fold.result(isFound), sign -> sign == 0)) {
                return OptionalOf.EMPTY;
            }
            return new OptionalOf(new Value.Struct(
                    type,
                    IntStream.rangeClosed(1, components.size())
                            .mapToObj(i -> fold.result(isFound + i))
                            .toList()));
        }

        private @Nullable Value average() {
            int count = fold.declare(long.class, ZERO);
            Value average;
            if (type == double.class) {
                average = collect(Reduction.COUNT_AND_COLLECT, Terminal.AVERAGE, List.of());
            } else {
                Value sum = cast(reduce(Reduction.COUNT_AND_SUM, null, long.class, ZERO), double.class);
                Value divisor = cast(fold.result(count), double.class);
                average =
                        sum == null || divisor == null ? null : expressions().operator("/", double.class, sum, divisor);
            }
            return average == null
                    ? null
                    : path.areEqual(fold.result(count), ZERO) ? OptionalOf.EMPTY : new OptionalOf(average);
        }

        private @Nullable Value collect(Terminal terminal, List<String> strings) {
            return terminal == Terminal.JOINING && type != String.class
                    ? null
                    : collect(Reduction.COLLECT, terminal, strings);
        }

        private Value collect(Reduction reduction, Terminal terminal, List<String> strings) {
            fold.declare(int.class, Special.UNREAD);
            int value = fold.declare(type, Special.UNREAD);
            finish(reduction, null, new ElementCollector(barriers, terminal, strings));
            return fold.result(value);
        }

        private @Nullable Value cast(Value number, Class<?> wanted) {
            return expressions().operator(Value.Expression.CAST, wanted, number);
        }

        private ExpressionBuilder expressions() {
            return Objects.requireNonNull(path.expressions);
        }
    }
}
