package io.evenkeel.internal.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * A type of values and how they are read from text; white space around anything but text is left out. Immutable.
 *
 * @param title for messages
 * @param primitive whether there is no null
 * @param reader throws what it likes at a text that is no value
 */
public record FieldType(String title, boolean primitive, Function<String, Object> reader) {

    private static final int LONGEST_NUMBER = 1000;
    private static final int LARGEST_EXPONENT = 100_000;

    private static final FieldType BYTE =
            whole("whole number from -128 to 127", Byte::valueOf, BigDecimal::byteValueExact);
    private static final FieldType SHORT =
            whole("whole number from -32768 to 32767", Short::valueOf, BigDecimal::shortValueExact);
    private static final FieldType INT = whole("whole number of 32 bits", Integer::valueOf, BigDecimal::intValueExact);
    private static final FieldType LONG = whole("whole number of 64 bits", Long::valueOf, BigDecimal::longValueExact);
    private static final FieldType FLOAT = number("number", text -> Float.valueOf(decimal(text)));
    private static final FieldType DOUBLE = number("number", text -> Double.valueOf(decimal(text)));
    private static final FieldType BOOLEAN = number("true or false", FieldType::truth);
    private static final FieldType CHARACTER = new FieldType("single character", false, FieldType::character);

    private static final Map<Class<?>, FieldType> KNOWN = Map.ofEntries(
            Map.entry(String.class, new FieldType("text", false, text -> text)),
            Map.entry(byte.class, BYTE.asPrimitive()),
            Map.entry(Byte.class, BYTE),
            Map.entry(short.class, SHORT.asPrimitive()),
            Map.entry(Short.class, SHORT),
            Map.entry(int.class, INT.asPrimitive()),
            Map.entry(Integer.class, INT),
            Map.entry(long.class, LONG.asPrimitive()),
            Map.entry(Long.class, LONG),
            Map.entry(float.class, FLOAT.asPrimitive()),
            Map.entry(Float.class, FLOAT),
            Map.entry(double.class, DOUBLE.asPrimitive()),
            Map.entry(Double.class, DOUBLE),
            Map.entry(boolean.class, BOOLEAN.asPrimitive()),
            Map.entry(Boolean.class, BOOLEAN),
            Map.entry(char.class, CHARACTER.asPrimitive()),
            Map.entry(Character.class, CHARACTER),
            Map.entry(BigDecimal.class, number("decimal number", BigDecimal::new)),
            Map.entry(BigInteger.class, whole("whole number", BigInteger::new, FieldType::wholeValue)),
            Map.entry(LocalDate.class, number("date such as 2026-01-31", IsoText::date)),
            Map.entry(LocalTime.class, number("time such as 23:59:59", LocalTime::parse)),
            Map.entry(LocalDateTime.class, number("date and time such as 2026-01-31T23:59:59", IsoText::dateTime)),
            Map.entry(
                    OffsetDateTime.class,
                    number("date, time and offset such as 2026-01-31T23:59:59+01:00", OffsetDateTime::parse)),
            Map.entry(Instant.class, number("instant such as 2026-01-31T23:59:59Z", IsoText::instant)),
            Map.entry(UUID.class, number("UUID", UUID::fromString)));

    /**
     * Whole numbers may have a point or an exponent, as other programs write them, where no part of the value is lost: 7.0
     * and 7e3 are some, 7.5 is none.
     *
     * @param digits reads a number of digits alone
     * @param exactly throws where the value is not whole, or too large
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

    /** Refuses exponents that would fill the memory with zeros. */
    private static BigInteger wholeValue(BigDecimal number) {
        if (number.scale() > LARGEST_EXPONENT || number.scale() < -LARGEST_EXPONENT) {
            throw new ArithmeticException("the exponent is too large");
        }
        return number.toBigIntegerExact();
    }

    private static FieldType number(String title, Function<String, Object> reader) {
        return new FieldType(title, false, text -> reader.apply(text.strip()));
    }

    /** The type of a class, if it is one. */
    public static Optional<FieldType> of(Class<?> type) {
        return type.isEnum() ? Optional.of(enumeration(type)) : Optional.ofNullable(KNOWN.get(type));
    }

    private static FieldType enumeration(Class<?> type) {
        return new FieldType("constant of " + type.getSimpleName(), false, text -> {
            for (Object constant : type.getEnumConstants()) {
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

    /** The value, if the text is one. */
    public Optional<Object> parse(String text) {
        try {
            return Optional.of(reader.apply(text));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Whether a text says that there is no value: a blank one that is none itself. */
    public boolean isNothing(String text) {
        return text.isBlank() && parse(text).isEmpty();
    }

    /**
     * A floating-point number in Java's notation. Accepts the words of C, Python and R for infinity and NaN, and rejects the suffixes
     * and hexadecimal digits of Java's literals.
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
