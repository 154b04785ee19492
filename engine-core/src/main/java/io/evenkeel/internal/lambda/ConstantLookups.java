package io.evenkeel.internal.lambda;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.id.BroadcastKind;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces lookups in a constant {@code Map.of}, {@code Set.of} or {@code List.of}, or in a broadcast variable. Confined
 * to one thread.
 */
final class ConstantLookups {
    /** Each task checks the classes of all values, and could not memoise many more. */
    private static final int MAX_BROADCAST_VALUES = 1 << 18;

    private final Set<Value> broadcasts = new HashSet<>();
    private final ExecutionPath path;
    private final ExpressionBuilder expressions;

    ConstantLookups(ExecutionPath path, ExpressionBuilder expressions) {
        this.path = path;
        this.expressions = expressions;
    }

    /**
     * Returns whether the value of a broadcast variable is a table, without fetching it. That is no part of the public
     * API.
     */
    static boolean holdsTable(Broadcast<?> broadcast) {
        try {
            Field kind = Broadcast.class.getDeclaredField("kind");
            kind.setAccessible(true);
            return kind.get(broadcast) == BroadcastKind.TABLE;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a broadcast variable has no kind", e);
        }
    }

    /** Returns whether a value is such a constant. */
    boolean isTable(Value value) {
        return value instanceof Value.Captured
                && (ConstantClasses.isHolder(value.type()) || broadcasts.contains(value));
    }

    /**
     * Returns the table of a broadcast variable as a constant, or an unknown value if it is large. The trace must not
     * outlive the task.
     */
    Value fetch(Broadcast<?> broadcast) {
        Object table = broadcast.value();
        if ((table instanceof Map<?, ?> map ? map.size() : ((Collection<?>) table).size()) > MAX_BROADCAST_VALUES) {
            return path.findings.unknown("reads a large table", List.of(), Object.class);
        }
        Value constant = new Value.Captured(table);
        broadcasts.add(constant);
        return constant;
    }

    /** Interprets a call whose first argument {@link #isTable}; returns null if it is no lookup of immutable values. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Object table = ((Value.Captured) arguments.get(0)).object();
        if (Modifier.isStatic(method.getModifiers()) || !ClassFiles.isJdk(method.getDeclaringClass())) {
            return null;
        }
        return switch (method.getName()) {
            case "contains" ->
                expressions.invocation(ExpressionBuilder.method(Collection.class, "contains", Object.class), arguments);
            case "containsKey" -> containsKey(arguments);
            case "get", "getOrDefault" ->
                table instanceof Map<?, ?> map
                        ? valueOf(map, arguments)
                        : oneOf((List<?>) table, ExpressionBuilder.method(List.class, "get", int.class), arguments);
            default -> null;
        };
    }

    private @Nullable Value containsKey(List<Value> arguments) {
        return expressions.invocation(
                ExpressionBuilder.method(Map.class, "containsKey", Object.class), arguments.subList(0, 2));
    }

    /** An expression is never null, so a missing key takes another path unless there is a constant for it. */
    private @Nullable Value valueOf(Map<?, ?> map, List<Value> arguments) {
        Value otherwise = arguments.size() > 2 ? arguments.get(2) : Value.Special.NULL;
        if (otherwise instanceof Value.Captured constant) {
            return oneOf(
                    Stream.concat(map.values().stream(), Stream.of(constant.object()))
                            .toList(),
                    ExpressionBuilder.method(Map.class, "getOrDefault", Object.class, Object.class),
                    arguments);
        }
        Value isPresent = containsKey(arguments);
        if (isPresent == null) {
            return null;
        }
        return path.holds(isPresent, sign -> sign != 0)
                ? oneOf(map.values(), ExpressionBuilder.method(Map.class, "get", Object.class), arguments.subList(0, 2))
                : otherwise;
    }

    /** Returns a call that yields one of some values, if all have the same immutable class. */
    private @Nullable Value oneOf(Collection<?> values, Method method, List<Value> arguments) {
        List<Class<?>> types = values.stream()
                .<Class<?>>map(value -> value == null ? Object.class : value.getClass())
                .distinct()
                .toList();
        return types.size() == 1 && JdkCalls.isImmutable(types.get(0))
                ? expressions.expression(ExpressionBuilder.nameOf(method), method, arguments, types.get(0))
                : null;
    }
}
