package io.evenkeel.internal.lambda;

import static io.evenkeel.internal.lambda.ExpressionBuilder.method;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the formatting of a traced {@link ExecutionPath} into expressions whose inputs repeat, so that they can be
 * memoised. {@code String.format} and {@code String.join} become a concatenation of their pieces, and a timestamp is
 * reduced to the fields that its formatter prints. Methods return null for what they do not understand. Confined to one
 * thread.
 */
public final class FormatCalls {
    private static final int MAX_ARGUMENTS = 16;

    /** Plain text, or a conversion of the next argument. */
    private static final Pattern PIECE = Pattern.compile("[^%]+|%%|%[-#+ 0,(]*\\d{0,2}(\\.\\d{1,2})?[sSdfexX]");

    private final ExpressionBuilder expressions;

    /** The elements of the arrays for variable arguments. Any other use of such an array ends the path. */
    private final IdentityHashMap<Value, List<Value>> arrays = new IdentityHashMap<>();

    FormatCalls(ExpressionBuilder expressions) {
        this.expressions = expressions;
    }

    /** Applies one conversion in the default locale. Expressions call this and the next two methods. */
    public static String convert(Object value, String conversion) {
        return String.format(conversion, value);
    }

    public static String convert(Object value, String conversion, Locale locale) {
        return String.format(locale, conversion, value);
    }

    public static String print(DateTimeFormatter formatter, LocalDate date, int hour, int minute) {
        return formatter.format(date.atTime(hour, minute));
    }

    @Nullable
    Value newArray(Class<?> type, Value length) {
        int size = length instanceof Value.Constant constant ? constant.number().intValue() : -1;
        if (size < 0 || size > MAX_ARGUMENTS) {
            return null;
        }
        Value array = new Value.Instance(type, true);
        arrays.put(array, new ArrayList<>(Collections.nCopies(size, Value.Special.NULL)));
        return array;
    }

    /** Returns the elements of an array, or none if they are not known. Any further use of the array ends the path. */
    List<Value> takeElements(Value array) {
        return Objects.requireNonNullElse(arrays.remove(array), List.of());
    }

    /** Makes any further use of the arrays so far end the path. */
    void forgetArrays() {
        arrays.clear();
    }

    /** Returns whether it has stored an element. */
    boolean store(Value array, Value index, Value element) {
        List<Value> elements = arrays.get(array);
        int at = index instanceof Value.Constant constant ? constant.number().intValue() : -1;
        if (elements == null
                || at < 0
                || at >= elements.size()
                || !array.type().getComponentType().isAssignableFrom(element.type())) {
            return false;
        }
        elements.set(at, element);
        return true;
    }

    @Nullable
    Value call(Method method, List<Value> arguments) {
        if (arguments.size() < 2 || !ClassFiles.isJdk(method.getDeclaringClass())) {
            return null;
        }
        int last = arguments.size() - 1;
        List<Value> elements = arrays.get(arguments.get(last));
        return switch (ExpressionBuilder.nameOf(method)) {
            case "String.format", "String.formatted" ->
                elements != null && arguments.get(last - 1) instanceof Value.Captured format
                        ? format((String) format.object(), arguments.subList(0, last - 1), elements.iterator())
                        : null;
            case "String.join" ->
                elements != null
                                && arguments.get(0) instanceof Value.Captured
                                && arguments.get(0).type() == String.class
                        ? join(arguments.get(0), elements)
                        : null;
            case "DateTimeFormatter.format" -> timestamp(arguments.get(1), arguments.get(0));
            case "LocalDateTime.format", "ZonedDateTime.format", "OffsetDateTime.format" ->
                timestamp(arguments.get(0), arguments.get(1));
            default -> null;
        };
    }

    private @Nullable Value join(Value delimiter, List<Value> elements) {
        List<Value> parts = new ArrayList<>();
        for (Value element : elements) {
            Value text = expressions.asString(element, Object.class);
            if (text == null) {
                return null;
            }
            parts.addAll(parts.isEmpty() ? List.of(text) : List.of(delimiter, text));
        }
        return concatenation(parts);
    }

    /** @param locale empty for the default one */
    private @Nullable Value format(String format, List<Value> locale, Iterator<Value> arguments) {
        List<Value> parts = new ArrayList<>();
        Matcher pieces = PIECE.matcher(format);
        for (int at = 0; at < format.length(); at = pieces.end()) {
            Value part =
                    pieces.region(at, format.length()).lookingAt() ? piece(pieces.group(), locale, arguments) : null;
            if (part == null) {
                return null;
            }
            parts.add(part);
        }
        return concatenation(parts);
    }

    private @Nullable Value piece(String piece, List<Value> locale, Iterator<Value> arguments) {
        if (!piece.startsWith("%") || piece.equals("%%")) {
            return new Value.Captured(piece.replace("%%", "%"));
        } else if (!arguments.hasNext()) {
            return null;
        } else if (piece.equals("%s")) {
            return expressions.asString(arguments.next(), Object.class);
        }
        List<Value> operands = new ArrayList<>(List.of(arguments.next(), new Value.Captured(piece)));
        operands.addAll(locale);
        Class<?>[] parameters = {Object.class, String.class, Locale.class};
        return expressions.invocation(
                method(FormatCalls.class, "convert", Arrays.copyOf(parameters, operands.size())), operands);
    }

    private @Nullable Value concatenation(List<Value> parts) {
        return parts.isEmpty() ? null : expressions.expression(Value.Expression.CONCAT, null, parts, String.class);
    }

    private @Nullable Value timestamp(Value time, Value format) {
        if (!(format instanceof Value.Captured constant && constant.object() instanceof DateTimeFormatter formatter)) {
            return null;
        }
        ChronoUnit unit = PrintedFields.finestUnit(formatter).orElse(null);
        Value local = unit == null ? null : localTime(time, formatter.getZone());
        if (local == null) {
            return null;
        }
        Value zero = new Value.Constant(0, int.class);
        Value date = field(local, "toLocalDate");
        Value hour = unit == ChronoUnit.DAYS ? zero : field(local, "getHour");
        Value minute = unit == ChronoUnit.MINUTES ? field(local, "getMinute") : zero;
        return date == null || hour == null || minute == null
                ? null
                : expressions.invocation(
                        method(
                                FormatCalls.class,
                                "print",
                                DateTimeFormatter.class,
                                LocalDate.class,
                                int.class,
                                int.class),
                        List.of(format, date, hour, minute));
    }

    /** @param override the zone of the formatter, to which it converts anything but a local time */
    private @Nullable Value localTime(Value time, @Nullable ZoneId override) {
        if (time.type() == LocalDateTime.class) {
            return time;
        } else if (override == null) {
            return expressions.times.localTime(time);
        }
        Value instant = time instanceof Value.Expression zoned
                        && zoned.operands().contains(new Value.Captured(override))
                        && expressions.times.localTime(zoned) != null
                ? zoned.operands().get(0)
                : time;
        return instant.type() == Instant.class
                ? expressions.invocation(
                        method(LocalDateTime.class, "ofInstant", Instant.class, ZoneId.class),
                        List.of(instant, new Value.Captured(override)))
                : null;
    }

    private @Nullable Value field(Value local, String getter) {
        return expressions.invocation(method(LocalDateTime.class, getter), List.of(local));
    }
}
