package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Closure;
import io.evenkeel.internal.lambda.Value.OptionalOf;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces a for-each loop or a stream over a short constant list, such as one of keywords, by following its code once
 * for each element. Confined to one thread.
 */
final class UnrolledLoops {
    /** Each element adds at least one path to a function that searches the list. */
    private static final int MAX_ELEMENTS = 32;

    /** An operation of a stream with its function. */
    private record Step(Method operation, Value function) {
        Value apply(Calls calls, Value element) {
            return calls.apply(operation.getParameterTypes()[0], function, List.of(element));
        }
    }

    private record Pipeline(List<Value> elements, List<Step> steps) {}

    private final ExecutionPath path;
    private final IdentityHashMap<Value, Iterator<Value>> iterators = new IdentityHashMap<>();

    /** The streams that have not been operated upon. Any other use of one ends the path. */
    private final IdentityHashMap<Value, Pipeline> streams = new IdentityHashMap<>();

    UnrolledLoops(ExecutionPath path) {
        this.path = path;
    }

    /** Returns whether a loop has begun and has not reached the end of its list, so that code may repeat. */
    boolean isInLoop() {
        return !iterators.isEmpty();
    }

    /** Returns the result of a call that is a part of such a loop or stream; otherwise null. */
    @Nullable
    Value call(Calls calls, Method method, List<Value> arguments) {
        if (Modifier.isStatic(method.getModifiers()) || !path.tracksObjects()) {
            return null;
        }
        Value receiver = arguments.get(0);
        Pipeline pipeline = streams.remove(receiver);
        if (pipeline != null) {
            return ofStream(calls, pipeline, method, arguments);
        }
        Iterator<Value> iterator = iterators.get(receiver);
        return iterator != null ? ofIterator(method.getName(), receiver, iterator) : ofList(method, receiver);
    }

    private @Nullable Value ofList(Method method, Value receiver) {
        boolean isStream = method.getName().equals("stream");
        List<?> list = isStream || method.getName().equals("iterator") ? constantList(receiver) : null;
        if (list == null || list.size() > MAX_ELEMENTS || !list.stream().allMatch(UnrolledLoops::isValue)) {
            return null;
        }
        List<Value> elements = new ArrayList<>();
        list.forEach(element -> elements.add(path.findings.captured(element, Object.class)));
        if (isStream) {
            return stream(new Pipeline(elements, List.of()));
        }
        Value iterator = new Value.Container(Iterator.class, Value.Special.UNSET, null);
        iterators.put(iterator, elements.iterator());
        return iterator;
    }

    private @Nullable List<?> constantList(Value value) {
        boolean isTable = path.expressions != null && path.expressions.lookups.isTable(value);
        return isTable && ((Captured) value).object() instanceof List<?> list ? list : null;
    }

    private static boolean isValue(@Nullable Object element) {
        return element instanceof Record || (element != null && JdkCalls.isImmutable(element.getClass()));
    }

    private @Nullable Value ofIterator(String method, Value receiver, Iterator<Value> iterator) {
        if (!iterator.hasNext()) {
            iterators.remove(receiver);
            return method.equals("hasNext") ? ComparisonCalls.truth(false) : null;
        }
        return method.equals("hasNext") ? ComparisonCalls.truth(true) : method.equals("next") ? iterator.next() : null;
    }

    private Value stream(Pipeline pipeline) {
        Value stream = new Value.Container(Stream.class, Value.Special.UNSET, null);
        streams.put(stream, pipeline);
        return stream;
    }

    private @Nullable Value ofStream(Calls calls, Pipeline pipeline, Method method, List<Value> arguments) {
        if (method.getName().equals("findFirst")) {
            Value first = find(calls, pipeline, element -> true);
            return first == null ? OptionalOf.EMPTY : path.isNull(first) ? null : new OptionalOf(first);
        } else if (arguments.size() != 2 || !(arguments.get(1) instanceof Closure)) {
            return null;
        }
        Step step = new Step(method, arguments.get(1));
        Predicate<Value> passes = element -> passes(calls, step, element);
        return switch (method.getName()) {
            case "filter", "map" ->
                stream(new Pipeline(
                        pipeline.elements(),
                        Stream.concat(pipeline.steps().stream(), Stream.of(step))
                                .toList()));
            case "anyMatch" -> ComparisonCalls.truth(find(calls, pipeline, passes) != null);
            case "noneMatch" -> ComparisonCalls.truth(find(calls, pipeline, passes) == null);
            case "allMatch" -> ComparisonCalls.truth(find(calls, pipeline, passes.negate()) == null);
            default -> null;
        };
    }

    /** Returns the first result of a stream that meets a condition on this path; null if there is none. */
    private @Nullable Value find(Calls calls, Pipeline pipeline, Predicate<Value> condition) {
        for (Value element : pipeline.elements()) {
            Value result = afterSteps(calls, pipeline.steps(), element);
            if (result != null && condition.test(result)) {
                return result;
            }
        }
        return null;
    }

    /** Returns null if a filter rejects the element. */
    private @Nullable Value afterSteps(Calls calls, List<Step> steps, Value element) {
        Value value = element;
        for (Step step : steps) {
            if (step.operation().getName().equals("map")) {
                value = step.apply(calls, value);
            } else if (!passes(calls, step, value)) {
                return null;
            }
        }
        return value;
    }

    private boolean passes(Calls calls, Step step, Value element) {
        return path.holds(step.apply(calls, element), sign -> sign != 0);
    }
}
