package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Decision.Match;
import io.evenkeel.internal.lambda.Decision.Matches;
import io.evenkeel.internal.lambda.Decision.Other;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Constant;
import io.evenkeel.internal.lambda.Value.Order;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Models the JDK methods that create constants or compare a part of the row with one or with another part, on a {@link
 * ExecutionPath}. Confined to one thread.
 */
final class ComparisonCalls {

    /** The classes whose {@code compareTo} is the order of their values in files. */
    private static final Set<Class<?>> ORDERED =
            Set.of(LocalDate.class, LocalDateTime.class, Instant.class, BigDecimal.class, String.class);

    /** The methods of {@code BigDecimal} that are fast for any operands. */
    private static final Set<String> FOLDED_DECIMAL_METHODS = Set.of("valueOf", "negate", "abs", "multiply");

    /** Methods without arguments that cannot throw. */
    private static final Set<String> GETTERS =
            Set.of("length", "isBlank", "getYear", "getMonthValue", "getDayOfMonth", "getHour", "getEpochSecond");

    private static final Map<String, Match> MATCHES = Map.of(
            "equals", Match.EQUALS,
            "startsWith", Match.STARTS_WITH,
            "endsWith", Match.ENDS_WITH,
            "contains", Match.CONTAINS);

    private static final Map<String, IntPredicate> COMPARISONS = Map.of(
            "isBefore", sign -> sign < 0,
            "isAfter", sign -> sign > 0,
            "isEqual", sign -> sign == 0,
            "equals", sign -> sign == 0);

    private static final Set<Class<?>> NUMBERS = Set.of(Integer.class, Long.class, Double.class);

    private static final Set<Class<?>> IN_LIST_TYPES = Set.of(String.class, Integer.class, Long.class);

    /** Each constant costs a pass over the column, and a path of the analysis. */
    static final int MAX_IN_LIST = 10;

    private final ExecutionPath path;

    ComparisonCalls(ExecutionPath path) {
        this.path = path;
    }

    /** Returns the result of a call that cannot throw, or null if the call is to be analysed as usual. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Class<?> owner = method.getDeclaringClass();
        String name = method.getName();
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        Value folded = isFoldable(method, arguments) ? fold(method, arguments) : null;
        if (folded != null) {
            return folded;
        } else if (path.expressions == null && NUMBERS.contains(owner)) {
            return ofNumbers(name, Primitives.unbox(owner), arguments);
        } else if (name.equals("contains")
                && arguments.size() == 2
                && arguments.get(0) instanceof Captured captured
                && captured.object() instanceof Collection<?> constants
                && ConstantClasses.isHolder(captured.type())) {
            return isAmong(arguments.get(1), constants);
        } else if (arguments.size() == 2
                && (isStatic ? owner == Objects.class && name.equals("equals") : ORDERED.contains(owner))) {
            Value related = relate(name, arguments.get(0), arguments.get(1));
            return related != null ? related : binary(name, arguments.get(0), arguments.get(1));
        } else if (isStatic || arguments.size() != 1 || !ClassFiles.isJdk(owner) || !JdkCalls.isImmutable(owner)) {
            return null;
        } else if (owner == String.class && name.equals("isEmpty")) {
            return binary("equals", arguments.get(0), new Captured(""));
        } else if (owner == BigDecimal.class && name.equals("signum")) {
            return binary("compareTo", arguments.get(0), new Captured(BigDecimal.ZERO));
        }
        return GETTERS.contains(name) ? new Value.Computed(method.getReturnType()) : null;
    }

    /** Interprets {@code compare} or {@code compareTo} with a constant. A trace has kernels for these. */
    private @Nullable Value ofNumbers(String name, Class<?> type, List<Value> arguments) {
        if (!name.equals("compare") && !name.equals("compareTo")) {
            return null;
        }
        boolean isTurned = literal(arguments.get(0)) != null;
        Value operand = arguments.get(isTurned ? 1 : 0);
        if (!arguments.stream().allMatch(argument -> Primitives.unbox(argument.type()) == type)
                || !(literal(arguments.get(isTurned ? 0 : 1)) instanceof Number number)
                || (type == double.class
                        && number.doubleValue() == 0) // unlike the operators, these order the two zeros
                || path.shapeOf(operand) == null
                || path.findings.isNullable(operand)) {
            return null;
        }
        Value constant = new Constant(number, type);
        return isTurned ? path.compare(constant, operand, -1) : path.compare(operand, constant, 1);
    }

    /** Returns the constant that a constructor creates, or null. */
    static @Nullable Value construct(Class<?> type, List<Value> arguments) {
        return type == BigDecimal.class && arguments.size() == 1 && literal(arguments.get(0)) instanceof String digits
                ? new Captured(new BigDecimal(digits))
                : null;
    }

    /** Returns whether a call depends only on its arguments, and is cheap enough to make even if no row reaches it. */
    private static boolean isFoldable(Method method, List<Value> arguments) {
        Class<?> owner = method.getDeclaringClass();
        if (owner == Set.class || owner == List.class) {
            return method.getName().equals("of");
        }
        Class<?> result = method.getReturnType();
        return (owner.getPackageName().startsWith("java.time")
                        || (owner == BigDecimal.class && FOLDED_DECIMAL_METHODS.contains(method.getName())))
                && JdkCalls.isImmutable(result)
                && JdkCalls.isPure(method, arguments);
    }

    /** Returns the result of a call on constants; null if an argument is not constant, or the call fails. */
    private @Nullable Value fold(Method method, List<Value> arguments) {
        List<@Nullable Object> literals = new ArrayList<>();
        arguments.forEach(argument -> literals.add(literal(argument)));
        if (literals.contains(null)) {
            return null;
        }
        Object receiver = Modifier.isStatic(method.getModifiers()) ? null : literals.remove(0);
        try {
            return path.findings.captured(method.invoke(receiver, literals.toArray()), method.getReturnType());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns a value that is a known number or immutable object; otherwise null. */
    private static @Nullable Object literal(Value value) {
        if (value instanceof Captured captured) {
            return JdkCalls.isImmutable(captured.type()) ? captured.object() : null;
        }
        return value instanceof Constant constant ? constant.number() : null;
    }

    /** Interprets a call that compares two dates or timestamps of the row, neither of which is null. */
    private @Nullable Value relate(String name, Value left, Value right) {
        InputShape value = path.shapeOf(left);
        InputShape other = path.shapeOf(right);
        IntPredicate condition = COMPARISONS.get(name);
        if (value == null
                || other == null
                || condition == null
                || value.valueType() != other.valueType()
                || !Decision.Related.TIMES.contains(value.valueType())
                || path.findings.isNullable(left)
                || path.findings.isNullable(right)) {
            return null;
        }
        return truth(path.holds(new Decision.Related(value, other, Decision.sides(condition))));
    }

    /** Interprets SQL's {@code IN}: a string or integer of the row is compared with each of a few constants of its class. */
    private @Nullable Value isAmong(Value operand, Collection<?> constants) {
        InputShape part = path.shapeOf(operand);
        Class<?> type = operand.type();
        if (part == null
                || !IN_LIST_TYPES.contains(type)
                || Primitives.box(part.valueType()) != type
                || constants.size() > MAX_IN_LIST
                || !constants.stream().allMatch(type::isInstance)) {
            return null;
        } else if (path.findings.isNullable(operand)) {
            return ConstantLookups.lacksNull(constants) ? truth(false) : null;
        }
        for (Object constant : constants) {
            boolean isEqual = constant instanceof Number number
                    ? path.holds(new Decision.Compared(part, number.longValue(), Decision.EQUAL))
                    : truth(true).equals(binary("equals", operand, new Captured(constant)));
            if (isEqual) {
                return truth(true);
            }
        }
        return truth(false);
    }

    /** Interprets a call that relates a part of the row to a constant of its class. */
    private @Nullable Value binary(String name, Value left, Value right) {
        boolean isTurned = left instanceof Captured;
        Value operand = isTurned ? right : left;
        InputShape part = path.shapeOf(operand);
        if (part == null
                || !((isTurned ? left : right) instanceof Captured constant)
                || part.valueType() != constant.type()
                || !ORDERED.contains(constant.type())) {
            return null;
        } else if (path.findings.isNullable(operand)) {
            return name.equals("equals") ? truth(false) : null;
        }
        Match match = MATCHES.get(name);
        if (match != null && constant.object() instanceof String text) {
            boolean isSupported = (!isTurned || match == Match.EQUALS)
                    && StandardCharsets.UTF_8.newEncoder().canEncode(text);
            return truth(path.holds(isSupported ? new Matches(part, match, text) : new Other()));
        }
        Order order = new Order(part, (Comparable<?>) constant.object(), isTurned ? -1 : 1, 0);
        IntPredicate condition = COMPARISONS.get(name);
        if (condition == null) {
            return name.equals("compareTo") ? order : null;
        }
        // Decimals that compare as equal may differ in their scale.
        return truth(path.holds(order, condition) && (constant.type() != BigDecimal.class || path.holds(new Other())));
    }

    static Value truth(boolean value) {
        return new Constant(value ? 1 : 0, boolean.class);
    }
}
