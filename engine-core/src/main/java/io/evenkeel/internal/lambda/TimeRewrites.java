package io.evenkeel.internal.lambda;

import static io.evenkeel.internal.lambda.ExpressionBuilder.method;

import io.evenkeel.internal.lambda.Value.Expression;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites calls on timestamps in a trace into equivalent ones that have a kernel, or whose inputs repeat and can be
 * memoised. Methods return null if there is no such form. Confined to one thread.
 */
final class TimeRewrites {
    private static final Set<String> DATE_GETTERS =
            Set.of("getYear", "getMonth", "getMonthValue", "getDayOfMonth", "getDayOfYear", "getDayOfWeek");
    private static final Set<String> TIME_GETTERS = Set.of("toLocalDate", "getHour", "getMinute");

    /** The shortest string of a date. */
    private static final int DATE_LENGTH = "2000-01-01".length();

    private final ExpressionBuilder expressions;

    TimeRewrites(ExpressionBuilder expressions) {
        this.expressions = expressions;
    }

    /** Rewrites a call of a pure JDK method. */
    @Nullable
    Value simplify(Method method, List<Value> arguments) {
        if (arguments.isEmpty()) {
            return null;
        }
        String name = method.getName();
        Value first = arguments.get(0);
        if (ExpressionBuilder.nameOf(method).equals("YearMonth.from")) {
            return call(method, date(first));
        } else if (DATE_GETTERS.contains(name)) {
            return call(method(LocalDate.class, name), date(first));
        } else if (TIME_GETTERS.contains(name)) {
            return call(method(LocalDateTime.class, name), localTime(first));
        }
        Value last = arguments.get(arguments.size() - 1);
        return switch (name) {
            case "toLocalDateTime" -> localTime(first);
            case "toInstant" ->
                localTime(first) == null
                        ? null
                        : ((Expression) first).operands().get(0);
            case "get" ->
                constant(last) instanceof TemporalField field && field.isDateBased()
                        ? call(method(LocalDate.class, name, TemporalField.class), date(first), last)
                        : null;
            case "truncatedTo" -> truncatedInUtc(first, last);
            case "substring" ->
                arguments.size() == 3 ? call(method, prefixOfInstant(first, last), arguments.get(1), last) : null;
            default -> null;
        };
    }

    /** Returns the local time of an instant at a zone or offset. */
    @Nullable
    Value localTime(Value timestamp) {
        Expression zoned = zoned(timestamp);
        return zoned == null
                ? null
                : replace(
                        zoned,
                        expressions.call(
                                method(LocalDateTime.class, "ofInstant", Instant.class, ZoneId.class),
                                zoned.operands()));
    }

    /** Returns the date of such an instant, or of a local time. */
    private @Nullable Value date(Value timestamp) {
        return call(
                method(LocalDateTime.class, "toLocalDate"),
                timestamp.type() == LocalDateTime.class ? timestamp : localTime(timestamp));
    }

    /** In UTC it makes no difference whether an instant is truncated before or after it gets its zone. */
    private @Nullable Value truncatedInUtc(Value timestamp, Value unit) {
        Expression zoned = zoned(timestamp);
        if (zoned == null
                || !(constant(zoned.operands().get(1)) instanceof ZoneId zone
                        && zone.normalized().equals(ZoneOffset.UTC))) {
            return null;
        }
        return replace(
                zoned,
                call(
                        Objects.requireNonNull(zoned.method()),
                        truncated(zoned.operands().get(0), unit),
                        zoned.operands().get(1)));
    }

    /** Returns the string of an instant's date, if only that part of the instant's own string is read. */
    private @Nullable Value prefixOfInstant(Value string, Value length) {
        if (!(string instanceof Expression printed
                && printed.name().equals("Instant.toString")
                && length instanceof Value.Constant end
                && end.number().intValue() <= DATE_LENGTH)) {
            return null;
        }
        Value date = call(
                method(LocalDate.class, "ofInstant", Instant.class, ZoneId.class),
                printed.operands().get(0),
                new Value.Captured(ZoneOffset.UTC));
        return replace(printed, call(method(LocalDate.class, "toString"), date));
    }

    private @Nullable Value truncated(Value instant, Value unit) {
        return call(method(Instant.class, "truncatedTo", TemporalUnit.class), instant, unit);
    }

    private static @Nullable Expression zoned(Value timestamp) {
        return timestamp instanceof Expression call
                        && (call.name().equals("Instant.atZone") || call.name().equals("Instant.atOffset"))
                ? call
                : null;
    }

    private static @Nullable Object constant(Value value) {
        return value instanceof Value.Captured captured ? captured.object() : null;
    }

    /** Returns a replacement that fails whenever the original does, which then need not be computed. */
    private @Nullable Value replace(Expression original, @Nullable Value replacement) {
        if (replacement != null) {
            expressions.removeRoot(original);
        }
        return replacement;
    }

    private @Nullable Value call(Method method, @Nullable Value first, Value... others) {
        return first == null
                ? null
                : expressions.invocation(
                        method,
                        Stream.concat(Stream.of(first), Stream.of(others)).toList());
    }
}
