package io.evenkeel.internal.record;

import io.evenkeel.record.ColumnType;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts single values between classes if they stay the same: numbers, and strings with enums and characters. Stateless. */
public final class ScalarConversions {

    /** Bounds the integers that an exponent can ask for. */
    private static final int MAX_DIGITS = 100_000;

    private ScalarConversions() {}

    /** Returns a value as a column of a scalar type holds it; empty if that type has no such value. */
    public static Optional<Object> convert(Object value, ColumnType type) {
        Optional<Object> converted = convert(value, type.javaClass());
        return type.precision() == 0 ? converted : converted.map(decimal -> rescaled((BigDecimal) decimal, type));
    }

    private static @Nullable BigDecimal rescaled(BigDecimal value, ColumnType type) {
        if (value.signum() == 0) {
            return BigDecimal.valueOf(0, type.scale());
        }
        // Both are checked before rescaling, which would expand a huge exponent.
        boolean fits = (long) value.precision() - value.scale() <= type.precision() - type.scale()
                && (value.scale() <= type.scale() || value.stripTrailingZeros().scale() <= type.scale());
        return fits ? value.setScale(type.scale()) : null;
    }

    /** Returns a value as an instance of a class that is not primitive; empty if that class has no such value. */
    public static Optional<Object> convert(Object value, Class<?> type) {
        if (value.getClass() == type) {
            return Optional.of(value);
        } else if (value instanceof Number number) {
            try {
                return Optional.ofNullable(number(number, type));
            } catch (ArithmeticException | NumberFormatException e) {
                return Optional.empty();
            }
        } else if (type == String.class && (value instanceof Enum<?> || value instanceof Character)) {
            return ScalarText.of(value).map(Object.class::cast);
        } else if (value instanceof String text && type.isEnum()) {
            return Arrays.<Object>stream(type.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(text))
                    .findFirst();
        } else if (value instanceof String text && type == Character.class && text.length() == 1) {
            return Optional.of(text.charAt(0));
        }
        return type.isEnum() && type.isInstance(value) ? Optional.of(value) : Optional.empty();
    }

    private static @Nullable Object number(Number number, Class<?> type) {
        boolean isBinary = number instanceof Double || number instanceof Float;
        if (type == Long.class && number instanceof Integer) {
            return number.longValue();
        } else if (type == Double.class) {
            double near = number.doubleValue();
            return isBinary || isSame(number, near, Double.toString(near)) ? near : null;
        } else if (type == Float.class) {
            float near = number.floatValue();
            boolean isSame = isBinary
                    ? Double.compare(near, number.doubleValue()) == 0
                    : isSame(number, near, Float.toString(near));
            return isSame ? near : null;
        }
        BigDecimal decimal = decimal(number);
        if (type == BigDecimal.class) {
            return decimal;
        }
        BigDecimal exact = isBinary ? new BigDecimal(number.doubleValue()) : decimal;
        if (type == Long.class) {
            return exact.longValueExact();
        } else if (type == Integer.class) {
            return exact.intValueExact();
        } else if (type == Short.class) {
            return exact.shortValueExact();
        } else if (type == Byte.class) {
            return exact.byteValueExact();
        }
        return type == BigInteger.class && Math.abs((long) exact.scale()) < MAX_DIGITS
                ? exact.toBigIntegerExact()
                : null;
    }

    /** Returns whether a floating-point number has the value of another number: exactly, or for a decimal as it is printed. */
    private static boolean isSame(Number number, double near, String printed) {
        BigDecimal exact = decimal(number);
        return exact.compareTo(new BigDecimal(near)) == 0
                || (!(number instanceof Long || number instanceof Integer)
                        && exact.compareTo(new BigDecimal(printed)) == 0);
    }

    private static BigDecimal decimal(Number number) {
        return new BigDecimal(number.toString());
    }

    /** Returns the elements of an array of any class. */
    public static List<@Nullable Object> elementsOf(Object array) {
        return IntStream.range(0, Array.getLength(array))
                .<@Nullable Object>mapToObj(i -> ArrayElements.get(array, i))
                .toList();
    }
}
