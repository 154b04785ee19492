package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.internal.lambda.ExecutionPath.Purpose;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Analyses a user function by abstract interpretation of its bytecode. Thread-safe.
 *
 * <p>The analysis starts at the interface method that the engine calls, and follows a call only if {@link
 * MethodResolver} proves its target. Any other call reads all of its arguments and makes the function impure. The work
 * is bounded, and a failure of the analysis makes the whole function opaque: it reads everything, is impure and may
 * throw. No user code runs, except that a {@link #decision} or a trace reads the constants of the classes whose code it follows.
 */
public final class LambdaAnalyzer {

    /** The interfaces through which the engine calls functions. */
    private static final List<Class<?>> ENTRY_POINTS = List.of(
            SerializableFunction.class,
            SerializablePredicate.class,
            SerializableToLongFunction.class,
            SerializableToDoubleFunction.class,
            SerializableConsumer.class,
            SerializableBiFunction.class,
            SerializableBiConsumer.class,
            SerializableSupplier.class,
            Comparator.class);

    /** One pass finds the elements of the first collection, and each further one those of a copy of the previous. */
    private static final int MAX_PASSES = 6;

    /** A function that holds more values is analysed each time, so that the cache retains no user data to speak of. */
    private static final int MAX_CACHED_VALUES = 128;

    /** Every task analyses its own copy of a function. Copies with equal keys have the same code and immutable values. */
    private static final ClassScopedCache<Analysis> ANALYSES = new ClassScopedCache<>();

    private static final ClassScopedCache<Effects> EFFECTS = new ClassScopedCache<>();
    private static final ClassScopedCache<Decision> DECISIONS = new ClassScopedCache<>();
    private static final ClassScopedCache<Trace> TRACES = new ClassScopedCache<>();

    private LambdaAnalyzer() {}

    /** Returns whether a function is proven deterministic and free of side effects, for any input. */
    public static boolean isPure(Object function) {
        return analyze(function, null).isPure();
    }

    /** Returns whether a task may evaluate a function for a whole batch, although it may read shared variables. */
    public static boolean isPureInTask(Object function) {
        return FunctionKey.withSharedVariables(function).isPresent()
                && analyze(function, null).isPureInTask();
    }

    /** Returns whether a function is pure and cannot throw, for any input. */
    public static boolean isRemovable(Object function) {
        return analyze(function, null).isRemovable();
    }

    /** Returns what is proven about the side effects of a function, for any input. */
    public static Effects effects(Object function) {
        List<Class<?>> implemented = interfacesOf(function);
        if (implemented.size() != 1) {
            return Effects.UNKNOWN;
        }
        Class<?> type = implemented.get(0);
        return cached(
                EFFECTS,
                () -> FunctionKey.forAnalysis(function, MAX_CACHED_VALUES),
                List.of(),
                cause -> Effects.UNKNOWN,
                () -> {
                    HarmlessCalls harmless = new HarmlessCalls(type == SerializableBiConsumer.class);
                    Effects effects = harmless.finish(
                            interpret(function, type, rowsFor(type), () -> new Findings(null, harmless, null)));
                    // Only the analysis that tolerates no effects follows streams.
                    return effects.isStateless()
                            ? effects
                            : HarmlessCalls.ofPure(analyze(function, null)).orElse(effects);
                });
    }

    /** Returns the tests by which a predicate decides on rows of a shape. */
    public static Decision decision(SerializablePredicate<?> predicate, InputShape rows) {
        return decision(predicate, rows, Purpose.DECISION, () -> FunctionKey.forAnalysis(predicate, MAX_CACHED_VALUES));
    }

    /**
     * Does the same at the driver, for the copies of the predicate that tasks will have. Their transient fields may
     * differ, and so may static constants that come from the environment.
     */
    public static Decision portableDecision(SerializablePredicate<?> predicate, InputShape rows) {
        return decision(
                predicate,
                rows,
                Purpose.PORTABLE_DECISION,
                () -> FunctionKey.forAnalysis(predicate, MAX_CACHED_VALUES));
    }

    /** Does the same for a predicate that holds a row, which no cache may retain. */
    public static Decision uncachedDecision(SerializablePredicate<?> predicate, InputShape rows) {
        return decision(predicate, rows, Purpose.DECISION, Optional::empty);
    }

    private static Decision decision(
            SerializablePredicate<?> predicate, InputShape rows, Purpose purpose, Supplier<Optional<FunctionKey>> key) {
        Function<Findings, Analysis> onPath =
                findings -> interpret(predicate, SerializablePredicate.class, List.of(Input.ROW), () -> findings);
        return cached(
                DECISIONS,
                key,
                List.of(rows, purpose),
                cause -> Decision.Outcome.UNKNOWN,
                () -> ExecutionPath.explore(rows, purpose, onPath));
    }

    /** Returns the path that a function takes for rows of a shape, given the answers to its first tests. */
    public static Trace trace(SerializableFunction<?, ?> function, InputShape rows, List<Boolean> answers) {
        return trace(function, rows, null, answers);
    }

    /**
     * Does the same for one element of a list that a function goes through.
     *
     * @param rows the shape of pairs of the function's argument and an element
     * @param list null to trace the whole function on the rows themselves
     */
    public static Trace trace(
            SerializableFunction<?, ?> function, InputShape rows, @Nullable Traversed list, List<Boolean> answers) {
        return cachedTrace(
                function,
                list == null ? Input.ROW : ListTraversal.ARGUMENT,
                List.of(rows, Optional.ofNullable(list), answers),
                onPath -> ExecutionPath.trace(rows, list, answers, onPath));
    }

    /**
     * Traces a function with a {@linkplain Decision.Enters test for each region} whose branches meet again.
     *
     * @param rows the shape of pairs of the function's argument and an array. Those of its elements that are pairs are the values of
     *     the regions that the answers skip, in their order. The trace has no result if it would skip another one.
     */
    public static Trace traceRegions(SerializableFunction<?, ?> function, InputShape rows, List<Boolean> answers) {
        return cachedTrace(
                function,
                RegionPath.ARGUMENT,
                List.of(rows, RegionPath.class, answers),
                onPath -> ExecutionPath.traceRegions(rows, answers, onPath));
    }

    /**
     * Traces the function of a {@code flatMap}. The result is 0 if the function does nothing but return an empty list on
     * this path, and otherwise 1.
     */
    public static Trace traceEmptyResult(SerializableFunction<?, ?> function, InputShape rows, List<Boolean> answers) {
        return cachedTrace(
                function,
                Input.ROW,
                List.of(rows, EmptyLists.class, answers),
                onPath -> ExecutionPath.traceEmptyResult(rows, answers, onPath));
    }

    /**
     * Returns the trace that a tracer gets from the interpreter of a function.
     *
     * @param context all that the trace depends on besides the function
     */
    private static Trace cachedTrace(
            SerializableFunction<?, ?> function,
            Value argument,
            List<Object> context,
            Function<Function<Findings, Analysis>, Trace> tracer) {
        return cached(
                TRACES,
                () -> FunctionKey.of(function, MAX_CACHED_VALUES), // a trace refers to the content of tables
                context,
                cause -> Trace.UNKNOWN,
                () -> tracer.apply(findings ->
                        interpret(function, SerializableFunction.class, List.of(argument), () -> findings)));
    }

    /** Traces a function of two arguments, as a function of the pairs of these. */
    @SuppressWarnings("unchecked") // the function is only analysed
    public static Trace traceOnPairs(
            SerializableBiFunction<?, ?, ?> function, InputShape pairs, List<Boolean> answers) {
        var untyped = (SerializableBiFunction<Object, Object, Object>) function;
        return trace(
                (Pair<Object, Object> pair) -> untyped.apply(pair.key(), pair.value()), pairs, List.copyOf(answers));
    }

    /** Does the same for a reduce function, which may modify its first argument. */
    @SuppressWarnings("unchecked") // the function is only analysed
    public static Trace traceReduce(SerializableBiFunction<?, ?, ?> function, InputShape pairs, List<Boolean> answers) {
        var untyped = (SerializableBiFunction<Object, Object, Object>) function;
        OwnedState owned = new OwnedState();
        return trace(
                (Pair<Object, Object> pair) -> untyped.apply(owned.apply(pair.key()), pair.value()),
                pairs,
                List.copyOf(answers));
    }

    /** Returns whether the engine can call an object. */
    static boolean isFunction(Object object) {
        for (Class<?> type : ENTRY_POINTS) {
            if (type.isInstance(object)) {
                return true;
            }
        }
        return false;
    }

    private static List<Class<?>> interfacesOf(Object function) {
        return ENTRY_POINTS.stream().filter(type -> type.isInstance(function)).toList();
    }

    /** Returns why a function is not proven pure, as a phrase such as "calls Math.random". */
    public static Optional<String> whyOpaque(Object function, @Nullable InputShape rows) {
        return Optional.ofNullable(analyze(function, rows).impurity());
    }

    /**
     * Analyses a function whose arguments are rows, except for the consumer that {@code mapMulti} passes.
     *
     * @param rows what is known about the rows; null if nothing is
     */
    public static Analysis analyze(Object function, @Nullable InputShape rows) {
        List<Class<?>> implemented = interfacesOf(function);
        if (implemented.size() != 1) {
            return Analysis.opaque("does not implement exactly one function interface");
        }
        Class<?> type = implemented.get(0);
        boolean takesConsumer = type == SerializableBiConsumer.class;
        return analyze(function, type, takesConsumer ? List.of(Input.ROW, Computed.UNKNOWN) : rowsFor(type), rows);
    }

    private static List<Value> rowsFor(Class<?> type) {
        return Collections.nCopies(MethodResolver.functionalMethod(type).getParameterCount(), Input.ROW);
    }

    /** Analyses a call with the given arguments, which hold no objects of the user. */
    static Analysis analyze(Object function, Class<?> type, List<Value> arguments, @Nullable InputShape rows) {
        // The cache must know the classes of the arguments, so that an entry is collected with them.
        List<Class<?>> classes = arguments.stream().<Class<?>>map(Value::type).toList();
        return cached(
                ANALYSES,
                () -> FunctionKey.forAnalysis(function, MAX_CACHED_VALUES),
                List.of(type, Optional.ofNullable(rows), arguments, classes),
                LambdaAnalyzer::failed,
                () -> interpretAllPaths(function, type, arguments, rows));
    }

    /** A map that fills a bean is interpreted again, so that the bean becomes a record of its fields. */
    private static Analysis interpretAllPaths(
            Object function, Class<?> type, List<Value> arguments, @Nullable InputShape rows) {
        Analysis general = interpret(function, type, arguments, () -> new Findings(rows, null, null));
        if (type != SerializableFunction.class || !LocalObjects.hasNewBean(general.result())) {
            return general;
        }
        try {
            Analysis exact = BeanPaths.analyze(rows, findings -> {
                Calls calls = new Calls(findings, Map.of());
                Value result = call(calls, function, type, arguments);
                BeanPaths.require(calls.elements().isEmpty());
                return result;
            });
            return exact.isPureInTask() == general.isPureInTask() ? exact : general;
        } catch (RuntimeException e) {
            return general;
        }
    }

    /** @param context everything besides the function that the result depends on */
    private static <T> T cached(
            ClassScopedCache<T> cache,
            Supplier<Optional<FunctionKey>> function,
            List<?> context,
            Function<Throwable, T> ifFailed,
            Supplier<T> analysis) {
        try {
            Optional<FunctionKey> key = function.get();
            return key.isEmpty() ? analysis.get() : cache.get(List.of(key.get(), context), analysis);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return ifFailed.apply(e);
        }
    }

    /** Interprets a call, and repeats that until the {@linkplain ContainerCalls elements of its collections} are known. */
    private static Analysis interpret(Object function, Class<?> type, List<Value> arguments, Supplier<Findings> fresh) {
        Map<Object, Value> elements = Map.of();
        try {
            for (int pass = 0; pass < MAX_PASSES; pass++) {
                Findings findings = fresh.get();
                Calls calls = new Calls(findings, elements);
                Value result = call(calls, function, type, arguments);
                if (calls.elements().equals(elements)) {
                    return findings.finish(result);
                }
                elements = calls.elements();
            }
            return Analysis.opaque("moves rows between too many collections");
        } catch (RuntimeException e) {
            // Returned, so that it is cached: exceeding the budget is the most expensive outcome.
            return failed(e);
        }
    }

    private static Value call(Calls calls, Object function, Class<?> type, List<Value> arguments) {
        List<Value> all = new ArrayList<>(List.of(new Captured(function)));
        arguments.forEach(value -> all.add(value instanceof Input input ? calls.findings.typed(input) : value));
        return calls.objects.resolve(calls.virtual(MethodResolver.functionalMethod(type), all));
    }

    static Analysis failed(Throwable cause) {
        return Analysis.opaque("could not be analysed (" + cause.getMessage() + ")");
    }
}
