package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Expression;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Models the lookups in a {@linkplain InputShape#mapValueType map that a scan has created}. Each method returns null for
 * any other call. Stateless.
 */
final class ScannedMaps {
    private ScannedMaps() {}

    /** Returns the result of a call that is pure. The caller records that it reads its arguments. */
    static @Nullable Value pureCall(Calls calls, Method method, List<Value> arguments) {
        Class<?> type = valueType(calls.findings, method, arguments);
        if (type == null || !arguments.stream().skip(1).allMatch(JdkCalls::isSingleValue)) {
            return null;
        }
        Value found = new ColumnCasts(calls.findings, calls.values).unknown(type);
        return switch (method.getName()) {
            case "get" -> found;
            case "getOrDefault" -> calls.values.merge(found, arguments.get(2));
            case "containsKey", "containsValue", "size", "isEmpty" -> new Value.Computed(method.getReturnType());
            default -> null;
        };
    }

    /** Traces the lookup of a constant key. An expression is never null, so a missing value takes another path. */
    static @Nullable Value trace(
            ExecutionPath path, ExpressionBuilder expressions, Method method, List<Value> arguments) {
        Class<?> type = valueType(path.findings, method, arguments);
        String name = method.getName();
        if (type == null
                || !List.of("get", "getOrDefault", "containsKey").contains(name)
                || !(arguments.get(1) instanceof Value.Captured key && key.object() instanceof String text)
                || !StandardCharsets.UTF_8.newEncoder().canEncode(text)
                || path.findings.isNullable(arguments.get(0))) {
            return null;
        }
        Value map = arguments.get(0);
        Expression entry = new Expression(Expression.ENTRY, null, List.of(map, key), int.class);
        if (name.equals("containsKey")) {
            return ComparisonCalls.truth(!path.holds(entry, sign -> sign < 0));
        } else if (!path.holds(
                new Expression(Expression.HAS_VALUE, null, List.of(map, entry), int.class), sign -> sign == 0)) {
            Expression value = new Expression(Expression.VALUE, null, List.of(map, entry), type);
            expressions.addRoot(value);
            return value;
        }
        return name.equals("getOrDefault") && path.holds(entry, sign -> sign < 0)
                ? arguments.get(2)
                : Value.Special.NULL;
    }

    private static @Nullable Class<?> valueType(Findings findings, Method method, List<Value> arguments) {
        return method.getDeclaringClass() == Map.class && !Modifier.isStatic(method.getModifiers())
                ? findings.mapValueType(arguments.get(0))
                : null;
    }
}
