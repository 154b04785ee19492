package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.scan.IsoTimes;
import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * A value type and its parser; surrounding white space is ignored except for strings. Immutable.
 *
 * @param title for messages
 * @param primitive whether there is no null
 * @param reader may throw any exception for an invalid string
 */
public record FieldType(String title, boolean primitive, Function<String, Object> reader) {

    private static final int LONGEST_NUMBER = 1000;
    private static final int LARGEST_EXPONENT = 100_000;

    private static final ClassValue<Optional<FieldType>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<FieldType> computeValue(Class<?> type) {
            return ScalarType.of(type)
                    .map(kind -> of(kind, type))
                    .map(found -> type.isPrimitive() ? found.asPrimitive() : found);
        }
    };

    private static FieldType of(ScalarType kind, Class<?> type) {
        return switch (kind) {
            case BOOLEAN -> number("true or false", FieldType::truth);
            case BYTE -> whole("integer from -128 to 127", Byte::valueOf, BigDecimal::byteValueExact);
            case SHORT -> whole("integer from -32768 to 32767", Short::valueOf, BigDecimal::shortValueExact);
            case INT -> whole("32-bit integer", Integer::valueOf, BigDecimal::intValueExact);
            case LONG -> whole("64-bit integer", Long::valueOf, BigDecimal::longValueExact);
            case FLOAT -> number("number", text -> Float.valueOf(decimal(text)));
            case DOUBLE -> number("number", text -> Double.valueOf(decimal(text)));
            case BIG_INTEGER -> whole("integer", BigInteger::new, FieldType::wholeValue);
            case BIG_DECIMAL -> number("decimal number", BigDecimal::new);
            case CHARACTER -> new FieldType("single character", false, FieldType::character);
            case STRING -> new FieldType("string", false, text -> text);
            case ENUM -> enumeration(type);
            case BYTES ->
                number("byte array in Base64", text -> Base64.getDecoder().decode(text));
            case UUID -> number("UUID", FieldType::uuid);
            case LOCAL_DATE -> number("date such as 2026-01-31", IsoTimes::date);
            case LOCAL_TIME -> number("time such as 23:59:59", LocalTime::parse);
            case LOCAL_DATE_TIME -> number("date and time such as 2026-01-31T23:59:59", IsoTimes::dateTime);
            case INSTANT -> number("instant such as 2026-01-31T23:59:59Z", IsoTimes::instant);
            case OFFSET_DATE_TIME ->
                number("date, time and offset such as 2026-01-31T23:59:59+01:00", OffsetDateTime::parse);
            case ZONED_DATE_TIME ->
                number("date, time and zone such as 2026-01-31T23:59:59+01:00[Europe/Paris]", ZonedDateTime::parse);
            case OFFSET_TIME -> number("time and offset such as 23:59:59+01:00", OffsetTime::parse);
            case YEAR -> number("year such as 2026", text -> Year.of(Integer.parseInt(text)));
            case YEAR_MONTH -> number("year and month such as 2026-01", FieldType::yearMonth);
            case MONTH_DAY -> number("month and day such as --01-31", MonthDay::parse);
            case DURATION -> number("duration such as PT1H30M", Duration::parse);
        };
    }

    /**
     * Integers may have a point or an exponent, as other programs write them, where no part of the value is lost: 7.0
     * and 7e3 are valid, 7.5 is not.
     *
     * @param digits reads a number of digits alone
     * @param exactly throws where the value is not an integer, or too large
     */
    private static FieldType whole(
            String title, Function<String, Object> digits, Function<BigDecimal, Object> exactly) {
        return number(
                title,
                text -> hasDigitsOnly(text) || text.length() > LONGEST_NUMBER
                        ? digits.apply(text)
                        : exactly.apply(new BigDecimal(text)));
    }

    private static boolean hasDigitsOnly(String text) {
        for (int i = text.length() - 1; i >= 0; i--) {
            char character = text.charAt(i);
            if (character == '.' || character == 'e' || character == 'E') {
                return false;
            }
        }
        return true;
    }

    /** Rejects exponents that would fill the memory with zeros. */
    private static BigInteger wholeValue(BigDecimal number) {
        if (number.scale() > LARGEST_EXPONENT || number.scale() < -LARGEST_EXPONENT) {
            throw new ArithmeticException("the exponent is too large");
        }
        return number.toBigIntegerExact();
    }

    private static FieldType number(String title, Function<String, Object> reader) {
        return new FieldType(title, false, text -> reader.apply(text.strip()));
    }

    /** Returns the type of a class, if it is supported. */
    public static Optional<FieldType> of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static FieldType enumeration(Class<?> type) {
        Object[] constants = type.getEnumConstants();
        return new FieldType("constant of " + type.getSimpleName(), false, text -> {
            for (Object constant : constants) {
                if (((Enum<?>) constant).name().equals(text.strip())) {
                    return constant;
                }
            }
            throw new IllegalArgumentException(text);
        });
    }

    private FieldType asPrimitive() {
        return new FieldType(title, true, reader);
    }

    /** Returns the value, or empty if the string is invalid. */
    public Optional<Object> parse(String text) {
        try {
            return Optional.of(reader.apply(text));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a string means null: it is blank and not a valid value. */
    public boolean isNothing(String text) {
        return text.isBlank() && parse(text).isEmpty();
    }

    /** Returns whether white space in a field belongs to a value of a class. */
    public static boolean keepsPadding(Class<?> type) {
        return type == String.class || type == char.class || type == Character.class;
    }

    /**
     * Returns a floating-point number in Java's notation. Accepts the words of C, Python and R for infinity and NaN,
     * and rejects the suffixes and hexadecimal digits of Java's literals.
     */
    private static String decimal(String text) {
        char last = text.charAt(text.length() - 1);
        if (last > '9') {
            switch (text.toLowerCase(Locale.ROOT)) {
                case "inf", "+inf", "infinity", "+infinity" -> {
                    return "Infinity";
                }
                case "-inf", "-infinity" -> {
                    return "-Infinity";
                }
                case "nan", "+nan", "-nan" -> {
                    return "NaN";
                }
                default -> {}
            }
        }
        boolean hasSuffix = last == 'd' || last == 'D' || last == 'f' || last == 'F';
        if (hasSuffix || text.indexOf('x') >= 0 || text.indexOf('X') >= 0) {
            throw new NumberFormatException(text);
        }
        return text;
    }

    /** {@code YearMonth} prints years above 9999 without the sign that it needs to parse them. */
    private static YearMonth yearMonth(String text) {
        return YearMonth.parse(
                text.indexOf('-') > "2026".length() && Character.isDigit(text.charAt(0)) ? "+" + text : text);
    }

    /** Rejects missing digits, for which {@link UUID#fromString} would insert zeros. */
    private static UUID uuid(String text) {
        UUID value = UUID.fromString(text);
        if (!value.toString().equalsIgnoreCase(text)) {
            throw new IllegalArgumentException(text);
        }
        return value;
    }

    private static boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static char character(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException(text);
        }
        return text.charAt(0);
    }
}
