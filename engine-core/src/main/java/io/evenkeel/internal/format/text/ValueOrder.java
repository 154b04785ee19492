package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Compares column values with the constants of predicates. Stateless. */
public final class ValueOrder {

    static final String ADVICE = "; use a constant of the column's type";

    private ValueOrder() {}

    /**
     * Returns a predicate's constant in the form in which it is compared with a column's values.
     *
     * @param type of the column's values
     * @throws EngineException if they can't be compared
     */
    public static Object comparable(Object value, Class<?> type, String column) {
        if (value instanceof LooseConstant loose) {
            return comparable(loose.forStored(type), type, column);
        } else if (value instanceof MismatchedConstant mismatched) {
            return comparable(mismatched.forStored(type), type, column);
        }
        Object given = value instanceof Enum<?> constant ? constant.name() : value;
        if (type == Void.class || type.isInstance(given) || (isInstant(type) && isInstant(given.getClass()))) {
            return given;
        }
        if (Number.class.isAssignableFrom(type)) {
            if (given instanceof Number) {
                return given;
            }
            return parsed(given, type, column);
        }
        if (type == String.class && (given instanceof Character || given instanceof UUID)) {
            return given.toString();
        }
        if (type == byte[].class && given instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (type == LocalDateTime.class && given instanceof LocalDate day) {
            return day.atStartOfDay();
        }
        return parsed(given, type, column);
    }

    /**
     * Returns whether the values of a class are points in time, which compare equal whatever their offsets or zones.
     */
    static boolean isInstant(Class<?> type) {
        return type == Instant.class || type == OffsetDateTime.class || type == ZonedDateTime.class;
    }

    /** Returns whether the values of a class are compared by their names, which are what files store. */
    public static boolean isComparedAsString(Class<?> type) {
        return type.isEnum() || type == Character.class;
    }

    /** Returns enum constants and characters as strings, and other values as they are. */
    static Object withNames(Object value) {
        return value instanceof Enum<?> constant
                ? constant.name()
                : value instanceof Character ? value.toString() : value;
    }

    /**
     * Returns a stored value as a class that it is read as, where that changes how it compares; null if it is no such
     * value.
     */
    public static @Nullable Object converted(Object value, Class<?> type) {
        if (type == Double.class && value instanceof Number number && !(value instanceof Double)) {
            return number.doubleValue();
        } else if (type == LocalDateTime.class && value instanceof Instant time) {
            return LocalDateTime.ofInstant(time, ZoneOffset.UTC);
        } else if (type == LocalDateTime.class && value instanceof LocalDate day) {
            return day.atStartOfDay();
        } else if (type == OffsetDateTime.class && value instanceof Instant time) {
            return time.atOffset(ZoneOffset.UTC);
        } else if (type == ZonedDateTime.class && value instanceof Instant time) {
            return time.atZone(ZoneOffset.UTC);
        } else if (value instanceof String text && !isComparedAsString(type)) {
            return TextReading.USUAL.read(type, text).orElse(null);
        }
        return value;
    }

    private static Object parsed(Object given, Class<?> type, String column) {
        Optional<Object> value =
                given instanceof String text ? StringConstants.parse(text, type, TimeFormats.NONE) : Optional.empty();
        return value.orElseThrow(() -> incomparable(given, type, column));
    }

    static EngineException incomparable(Object constant, Class<?> type, String column) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "column '" + column + "' has values of the type " + type.getSimpleName()
                        + ", which can't be compared with " + constant + " ("
                        + constant.getClass().getSimpleName() + ")"
                        + (constant instanceof String ? ADVICE : ""));
    }

    /** Parses a string as a value of a class; empty if it is invalid. */
    @FunctionalInterface
    public interface TextReading {

        /** The default notation, which programs write. */
        TextReading USUAL = of(ValueSpelling.USUAL);

        /** Returns the parser for a notation; an ambiguous string is invalid. */
        static TextReading of(ValueSpelling spelling) {
            return (type, text) -> {
                try {
                    return spelling.read(type, text);
                } catch (UnclearValueException e) {
                    return Optional.empty();
                }
            };
        }

        /** Returns the value. */
        Optional<Object> read(Class<?> type, String text);
    }

    /**
     * Returns a value of a file or its path in the type that it is compared with; a string is parsed.
     *
     * @throws EngineException if it can't be converted
     */
    static Object stored(Object value, Object other, String column, TextReading reading) {
        if (!(value instanceof String text)) {
            return value;
        }
        if (other instanceof Enum<?> || other instanceof Character || other instanceof String) {
            return text;
        }
        Class<?> type = other instanceof Number number && !isFloating(number) ? BigDecimal.class : other.getClass();
        return reading.read(type, text)
                .or(() -> other instanceof Number ? reading.read(Double.class, text) : Optional.empty())
                .or(() -> type == LocalDate.class ? reading.read(LocalDateTime.class, text) : Optional.empty())
                .or(() -> isInstant(type) ? reading.read(ZonedDateTime.class, text) : Optional.empty())
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "'" + text + "' in the column '" + column + "' can't be compared with " + other + " ("
                                + other.getClass().getSimpleName() + ")"));
    }

    /** Returns how one value compares with another, as a constant of {@link Values}. */
    static int side(Object value, Object compared) {
        Object other = withNames(compared);
        if (isNaN(value) || isNaN(other)) {
            return Values.APART;
        }
        int order = compare(value, other);
        return order < 0 ? Values.BELOW : order == 0 ? Values.EQUAL : Values.ABOVE;
    }

    private static boolean isNaN(Object value) {
        return (value instanceof Double twice && twice.isNaN()) || (value instanceof Float single && single.isNaN());
    }

    @SuppressWarnings("unchecked") // both are of the column's class
    private static int compare(Object value, Object other) {
        if (value instanceof Number one && other instanceof Number another) {
            return compareNumbers(one, another);
        }
        if (value instanceof String one && other instanceof String another) {
            return compareTexts(one, another);
        }
        if (value instanceof byte[] one && other instanceof byte[] another) {
            return Arrays.compareUnsigned(one, another);
        }
        if (value instanceof UUID one && other instanceof UUID another) {
            int high = Long.compareUnsigned(one.getMostSignificantBits(), another.getMostSignificantBits());
            return high != 0
                    ? high
                    : Long.compareUnsigned(one.getLeastSignificantBits(), another.getLeastSignificantBits());
        }
        if (isInstant(value.getClass()) && isInstant(other.getClass())) {
            return Instant.from((TemporalAccessor) value).compareTo(Instant.from((TemporalAccessor) other));
        }
        if (value instanceof LocalDateTime time && other instanceof LocalDate day) {
            return time.compareTo(day.atStartOfDay());
        }
        return ((Comparable<Object>) value).compareTo(other);
    }

    private static int compareNumbers(Number one, Number another) {
        if (isWhole(one) && isWhole(another)) {
            return Long.compare(one.longValue(), another.longValue());
        }
        if (!isFloating(one) && !isFloating(another)) {
            return decimal(one).compareTo(decimal(another));
        }
        // Java's numeric promotion, extended to decimals. Rounding is monotonic, so pruning by minimum and maximum
        // stays valid.
        boolean isDouble = one instanceof Double || another instanceof Double;
        double left = isDouble ? one.doubleValue() : one.floatValue();
        double right = isDouble ? another.doubleValue() : another.floatValue();
        if (left == right && Double.isInfinite(left)) {
            // A decimal that overflows is still finite.
            return left > 0
                    ? Boolean.compare(isFloating(one), isFloating(another))
                    : Boolean.compare(isFloating(another), isFloating(one));
        }
        return left < right ? -1 : left > right ? 1 : 0;
    }

    private static boolean isWhole(Number number) {
        return number instanceof Long || number instanceof Integer || number instanceof Short || number instanceof Byte;
    }

    private static boolean isFloating(Number number) {
        return number instanceof Double || number instanceof Float;
    }

    private static BigDecimal decimal(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        } else if (number instanceof BigInteger whole) {
            return new BigDecimal(whole);
        }
        return BigDecimal.valueOf(number.longValue());
    }

    /** By characters and not by halves of surrogate pairs, so that it is the order of the bytes in UTF-8. */
    private static int compareTexts(String one, String another) {
        int shared = Math.min(one.length(), another.length());
        for (int i = 0; i < shared; i++) {
            char here = one.charAt(i);
            char there = another.charAt(i);
            if (here != there) {
                boolean areHalves = Character.isSurrogate(here) != Character.isSurrogate(there);
                return areHalves ? (Character.isSurrogate(here) ? 1 : -1) : Character.compare(here, there);
            }
        }
        return Integer.compare(one.length(), another.length());
    }
}
