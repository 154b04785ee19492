package io.evenkeel.internal.lambda;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.LookupTable;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces lookups in a constant {@code Map.of}, {@code Set.of} or {@code List.of}, or in a table that is only read.
 * Confined to one thread.
 */
final class ConstantLookups {
    /** Lookups in a list are memoised, which does not pay for a longer one. */
    private static final int MAX_LIST_ELEMENTS = 1 << 18;

    private final Set<Value> readOnly = new HashSet<>();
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
            Field field = Broadcast.class.getDeclaredField("valueClass");
            field.setAccessible(true);
            Class<?> type = (Class<?>) field.get(broadcast);
            return ConstantClasses.isHolder(type) || ConstantClasses.isPlainTable(type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a broadcast variable lacks the class of its value", e);
        }
    }

    /** Returns whether a value is such a constant. */
    boolean isTable(Value value) {
        return value instanceof Value.Captured && (ConstantClasses.isHolder(value.type()) || readOnly.contains(value));
    }

    /** Declares that nothing changes a table of the JDK. */
    void add(Value table) {
        readOnly.add(table);
    }

    /** Returns the table of a broadcast variable as a constant. The trace must not outlive the task. */
    Value fetch(Broadcast<?> broadcast) {
        Value constant = new Value.Captured(broadcast.value());
        add(constant);
        return constant;
    }

    /** Returns whether a lookup of null finds nothing, and does not fail as it does in {@code Set.of}. */
    static boolean lacksNull(Object table) {
        return (table instanceof LookupTable || ConstantClasses.isPlainTable(table.getClass()))
                && !LookupTable.keysOf(table).contains(null);
    }

    /** Interprets a call whose first argument {@link #isTable}; returns null if it is no lookup of immutable values. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Object table = ((Value.Captured) arguments.get(0)).object();
        if (Modifier.isStatic(method.getModifiers())
                || !ClassFiles.isJdk(method.getDeclaringClass())
                || (table instanceof List<?> list && list.size() > MAX_LIST_ELEMENTS)) {
            return null;
        } else if (lacksNull(table) && path.shapeOf(arguments.get(1)) != null && path.isNull(arguments.get(1))) {
            return switch (method.getName()) {
                case "contains", "containsKey" -> ComparisonCalls.truth(false);
                case "get" -> Value.Special.NULL;
                case "getOrDefault" -> arguments.get(2);
                default -> null;
            };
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
        boolean isLarge = LargeTable.is(map);
        if (!isLarge && otherwise instanceof Value.Captured constant && JdkCalls.isImmutable(constant.type())) {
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
        Collection<?> values =
                isLarge ? Collections.singleton(map.values().iterator().next()) : map.values();
        return path.holds(isPresent, sign -> sign != 0)
                ? oneOf(values, ExpressionBuilder.method(Map.class, "get", Object.class), arguments.subList(0, 2))
                : otherwise;
    }

    /** Returns a call that yields one of some values, if all have the same immutable or record class. */
    private @Nullable Value oneOf(Collection<?> values, Method method, List<Value> arguments) {
        List<Class<?>> types = values.stream()
                .<Class<?>>map(value -> value == null ? Object.class : value.getClass())
                .distinct()
                .toList();
        return types.size() == 1
                        && (JdkCalls.isImmutable(types.get(0))
                                || (types.get(0).isRecord() && values.size() <= LargeTable.MAX_MEMOIZED_ENTRIES))
                ? expressions.expression(ExpressionBuilder.nameOf(method), method, arguments, types.get(0))
                : null;
    }

    /** Returns an immutable component of a record that was looked up; null for any other. */
    @Nullable
    Value component(Value.Expression record, Field field) {
        Method read = ExpressionBuilder.method(RecordShape.class, "componentOf", Object.class, int.class);
        Value index = new Value.Constant(RecordShape.of(record.type()).indexOf(field.getName()), int.class);
        return JdkCalls.isImmutable(field.getType())
                ? expressions.expression(Value.Expression.COMPONENT, read, List.of(record, index), field.getType())
                : null;
    }
}
