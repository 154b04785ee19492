package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Constant;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Models the comparisons, methods and switch tables of enums on a traced {@link ExecutionPath}. Confined to one thread. */
@SuppressWarnings("EnumOrdinal") // vectors hold ordinals
final class EnumOperations {
    private final ExecutionPath path;
    private final ExpressionBuilder expressions;
    private final Set<Value> switchTables = new HashSet<>();

    EnumOperations(ExecutionPath path, ExpressionBuilder expressions) {
        this.path = path;
        this.expressions = expressions;
    }

    /** Returns whether a field is javac's table from ordinals to the cases of a switch, which nothing changes. */
    static boolean isSwitchTable(Field field) {
        return field.isSynthetic() && field.getName().startsWith("$SwitchMap$");
    }

    void addSwitchTable(Value table) {
        switchTables.add(table);
    }

    /** Returns the case of an ordinal on this path; null if the array is no switch table. */
    @Nullable
    Value caseOf(Value array, Value ordinal) {
        if (!(array instanceof Captured table
                && switchTables.contains(table)
                && table.object() instanceof int[] cases)) {
            return null;
        }
        for (int i = 0; i < cases.length; i++) {
            if (cases[i] != 0 && path.areEqual(ordinal, new Constant(i, int.class))) {
                return new Constant(cases[i], int.class);
            }
        }
        return new Constant(0, int.class);
    }

    /** Returns the result of a method that {@code Enum} declares; null if it is not understood. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        return switch (method.getName()) {
            case "ordinal" -> ordinal(arguments.get(0));
            case "compareTo" -> difference(arguments.get(0), arguments.get(1));
            case "equals" -> new Constant(areSame(arguments.get(0), arguments.get(1)) ? 1 : 0, boolean.class);
            case "name", "toString" ->
                arguments.get(0) instanceof Captured constant
                        ? new Captured(((Enum<?>) constant.object()).name())
                        : expressions.invocation(method, arguments);
            default -> null;
        };
    }

    /** Returns whether two references are the same on this path. Unless both are enums, that is an unknown test. */
    boolean areSame(Value left, Value right) {
        if (path.isNull(left) || path.isNull(right)) {
            return path.isNull(left) && path.isNull(right);
        }
        List<Value> both = ordinals(left, right);
        return both.isEmpty() ? path.holds(new Decision.Other()) : path.areEqual(both.get(0), both.get(1));
    }

    private @Nullable Value difference(Value left, Value right) {
        List<Value> both = ordinals(left, right);
        return both.isEmpty() ? null : expressions.operator("-", int.class, both.get(0), both.get(1));
    }

    /** Returns the ordinals of two values of one enum, or none. */
    private List<Value> ordinals(Value left, Value right) {
        Value one = left.type() == right.type() && left.type().isEnum() ? ordinal(left) : null;
        Value other = one == null ? null : ordinal(right);
        return one == null || other == null ? List.of() : List.of(one, other);
    }

    private @Nullable Value ordinal(Value value) {
        return value instanceof Captured constant
                ? new Constant(((Enum<?>) constant.object()).ordinal(), int.class)
                : expressions.operator(Value.Expression.ORDINAL, int.class, value);
    }
}
