package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.vector.Dictionary;
import java.time.LocalDate;
import java.util.stream.LongStream;

/**
 * Formats the words of a column as ASCII, without creating objects. The text is that of {@code ScalarText}, and consists of
 * digits and the characters {@code -.:TZ}. Stateless.
 */
public final class WordText {
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long FIRST_DAY = LocalDate.of(0, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(19).toArray();

    /** Up to this scale, {@code BigDecimal.toString} uses no exponent. */
    private static final int MAX_SCALE = 6;

    private WordText() {}

    /** Returns whether the values of a type are numbers, which JSON does not quote. */
    public static boolean isNumber(ScalarType type) {
        return switch (type) {
            case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE, BIG_INTEGER, BIG_DECIMAL -> true;
            default -> false;
        };
    }

    /** Appends a value. Returns false, having appended nothing, if it has to be formatted as an object. */
    public static boolean append(ScalarType type, long first, long second, ByteWriter out) {
        return switch (type) {
            case BYTE, SHORT, INT, LONG -> appendDecimal(first, 0, out);
            case BIG_DECIMAL -> appendDecimal(first, second, out);
            case LOCAL_DATE -> appendDate(first, out);
            case LOCAL_DATE_TIME -> appendDateTime(first, second, out);
            case INSTANT -> appendInstant(first, second, out);
            default -> false;
        };
    }

    /** Does the same for an object, which is faster than creating its string. */
    public static boolean append(Object value, ByteWriter out) {
        if (value instanceof Long || value instanceof Integer) {
            return appendDecimal(((Number) value).longValue(), 0, out);
        }
        LogicalType words = LogicalType.of(value.getClass()).orElse(null);
        ScalarType type = words == null ? null : ScalarType.of(words.type()).orElse(null);
        return words != null
                && type != null
                && words.fits(value)
                && append(type, words.first(value), words.second(value), out);
    }

    private static boolean appendDecimal(long unscaled, long scale, ByteWriter out) {
        if (scale < 0 || scale > MAX_SCALE || unscaled == Long.MIN_VALUE) {
            return false;
        }
        if (unscaled < 0) {
            out.writeByte('-');
        }
        long magnitude = Math.abs(unscaled);
        long whole = scale == 0 ? magnitude : magnitude / POWERS[(int) scale];
        int digits = 1;
        while (digits < POWERS.length && whole >= POWERS[digits]) {
            digits++;
        }
        appendDigits(whole, digits, out);
        if (scale > 0) {
            appendPart('.', magnitude, (int) scale, out);
        }
        return true;
    }

    private static boolean appendDate(long epochDay, ByteWriter out) {
        if (epochDay < FIRST_DAY || epochDay > LAST_DAY) {
            return false;
        }
        LocalDate date = LocalDate.ofEpochDay(epochDay);
        appendDigits(date.getYear(), 4, out);
        appendPart('-', date.getMonthValue(), 2, out);
        appendPart('-', date.getDayOfMonth(), 2, out);
        return true;
    }

    private static boolean appendInstant(long seconds, long nanos, ByteWriter out) {
        long nanoOfDay = Math.floorMod(seconds, SECONDS_PER_DAY) * NANOS_PER_SECOND + nanos;
        boolean isDone = appendDateTime(Math.floorDiv(seconds, SECONDS_PER_DAY), nanoOfDay, out);
        if (isDone) {
            out.writeByte('Z');
        }
        return isDone;
    }

    private static boolean appendDateTime(long epochDay, long nanoOfDay, ByteWriter out) {
        if (!appendDate(epochDay, out)) {
            return false;
        }
        long seconds = nanoOfDay / NANOS_PER_SECOND;
        long nanos = nanoOfDay % NANOS_PER_SECOND;
        appendPart('T', seconds / 3_600, 2, out);
        appendPart(':', seconds / 60 % 60, 2, out);
        appendPart(':', seconds % 60, 2, out);
        if (nanos != 0) {
            int digits = nanos % 1_000 != 0 ? 9 : nanos % 1_000_000 != 0 ? 6 : 3;
            appendPart('.', nanos / POWERS[9 - digits], digits, out);
        }
        return true;
    }

    private static void appendPart(char before, long number, int digits, ByteWriter out) {
        out.writeByte(before);
        appendDigits(number, digits, out);
    }

    /** Appends the last digits of a number that is not negative. */
    private static void appendDigits(long number, int digits, ByteWriter out) {
        int start = out.skip(digits);
        byte[] bytes = out.array();
        long rest = number;
        for (int at = start + digits - 1; at >= start; at--) {
            long higher = rest / 10;
            bytes[at] = (byte) ('0' + rest - 10 * higher);
            rest = higher;
        }
    }

    /** Appends an entry of a UTF-8 dictionary, unless one of its bytes is marked in a table of 256. Returns whether it did. */
    public static boolean appendPlain(Dictionary strings, int id, boolean[] isSpecial, ByteWriter out) {
        byte[] bytes = strings.array();
        int start = strings.start(id);
        int end = start + strings.length(id);
        boolean hasSpecial = false;
        for (int at = start; at < end; at++) {
            hasSpecial |= isSpecial[bytes[at] & 0xFF];
        }
        if (!hasSpecial) {
            out.writeBytes(bytes, start, end - start);
        }
        return !hasSpecial;
    }
}
