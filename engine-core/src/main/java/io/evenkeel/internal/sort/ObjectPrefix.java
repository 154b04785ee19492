package io.evenkeel.internal.sort;

import io.evenkeel.internal.vector.PrimitiveKind;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Maps numbers, times and strings to longs, whose order decides that of two values of one class unless they are equal. Stateless. */
public final class ObjectPrefix {

    /** An epoch second has at most 56 bits, which leaves 8 for the highest bits of its nanoseconds. */
    private static final int INSTANT_FRACTION_BITS = 8;

    private static final int NANOS_BITS = 30;
    private static final int DOUBLE_DIGITS = 15;
    private static final int MAX_BYTE = 0xFF;

    private ObjectPrefix() {}

    /** Returns false for a decimal that is slow to convert. */
    public static boolean exists(Object value) {
        return !(value instanceof BigDecimal decimal)
                || (decimal.scale() >= 0 && decimal.scale() <= DOUBLE_DIGITS && decimal.precision() <= DOUBLE_DIGITS);
    }

    /** Returns the class of the values that are not null, if they have one class and all have a prefix; otherwise null. */
    public static @Nullable Class<?> commonClass(int count, IntFunction<@Nullable Object> values) {
        Class<?> type = null;
        for (int i = 0; i < count; i++) {
            Object value = values.apply(i);
            if (value != null) {
                if ((type != null && type != value.getClass()) || !exists(value)) {
                    return null;
                }
                type = value.getClass();
            }
        }
        return type;
    }

    /** Returns a signed number that does not decrease as values of one class ascend. */
    public static long of(Object value) {
        if (value instanceof Long number) {
            return number;
        } else if (value instanceof Integer number) {
            return number;
        } else if (value instanceof Double number) {
            return prefix(number.doubleValue());
        } else if (value instanceof BigDecimal number) {
            return prefix(number.doubleValue());
        } else if (value instanceof String text) {
            return prefix(text);
        } else if (value instanceof LocalDateTime time) {
            return prefix(time.toInstant(ZoneOffset.UTC));
        } else if (value instanceof LocalDate date) {
            return 512L * date.getYear() + 32L * date.getMonthValue() + date.getDayOfMonth();
        } else if (value instanceof Instant time) {
            return prefix(time);
        }
        return 0;
    }

    private static long prefix(double number) {
        return PrimitiveKind.DOUBLE.ordered(Double.doubleToLongBits(number)) ^ Long.MIN_VALUE;
    }

    private static long prefix(Instant time) {
        return time.getEpochSecond() << INSTANT_FRACTION_BITS | time.getNano() >> (NANOS_BITS - INSTANT_FRACTION_BITS);
    }

    /** Has a byte for each of the first characters. The largest byte stands for all from 255 on, and so ends the prefix. */
    private static long prefix(String text) {
        long prefix = 0;
        int last = 0;
        for (int i = 0; i < Math.min(text.length(), Long.BYTES) && last < MAX_BYTE; i++) {
            last = Math.min(text.charAt(i), MAX_BYTE);
            prefix |= (long) last << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return prefix ^ Long.MIN_VALUE;
    }
}
