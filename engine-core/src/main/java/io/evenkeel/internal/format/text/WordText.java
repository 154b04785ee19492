package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.vector.Words;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.UUID;
import tools.jackson.core.io.NumberOutput;

/**
 * Formats the words of a column as ASCII, without creating objects. The text is that of {@code ScalarText}, and consists of
 * letters, digits and the characters {@code +-.:}. Stateless.
 */
public final class WordText {
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long FIRST_DAY = LocalDate.of(0, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    /** {@code BigDecimal.toString} uses no exponent if one of this many digits after the point is significant. */
    private static final int MAX_SCALE = 6;

    /** Between these, floating-point numbers have no exponent. */
    private static final double MIN_PLAIN = 1e-3;

    private static final double MAX_PLAIN = 1e7;

    private static final int EIGHT_DIGITS = 100_000_000;
    private static final LogicalType OFFSET_TIMES =
            LogicalType.of(OffsetDateTime.class).orElseThrow();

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
            case BIG_DECIMAL -> appendWords(first, second, out);
            case BOOLEAN -> appendText(first == 0 ? "false" : "true", out);
            case DOUBLE -> appendDouble(Double.longBitsToDouble(first), out);
            case FLOAT -> appendFloat(Float.intBitsToFloat((int) first), out);
            case UUID -> appendText(new UUID(first, second).toString(), out);
            case LOCAL_TIME -> appendTime(first, out);
            case OFFSET_DATE_TIME -> appendWithOffset((OffsetDateTime) OFFSET_TIMES.make(first, second), out);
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
        } else if (value instanceof Double number) {
            return appendDouble(number, out);
        } else if (value instanceof Float number) {
            return appendFloat(number, out);
        } else if (value instanceof Boolean) {
            return appendText(value.toString(), out);
        }
        LogicalType words = LogicalType.of(value.getClass()).orElse(null);
        ScalarType type = words == null ? null : ScalarType.of(words.type()).orElse(null);
        return words != null
                && type != null
                && words.fits(value)
                && append(type, words.first(value), words.second(value), out);
    }

    private static boolean appendDecimal(long unscaled, long scale, ByteWriter out) {
        if (scale < 0
                || scale > DecimalWords.MAX_DIGITS
                || unscaled == Long.MIN_VALUE
                || (scale > MAX_SCALE && Math.abs(unscaled) < DecimalWords.powerOfTen((int) scale - MAX_SCALE))) {
            return false;
        }
        if (unscaled < 0) {
            out.writeByte('-');
        }
        long magnitude = Math.abs(unscaled);
        long whole = scale == 0 ? magnitude : magnitude / DecimalWords.powerOfTen((int) scale);
        appendDigits(whole, DecimalWords.digits(whole), out);
        if (scale > 0) {
            appendPart('.', magnitude - whole * DecimalWords.powerOfTen((int) scale), (int) scale, out);
        }
        return true;
    }

    private static boolean appendWords(long unscaled, long scaleWord, ByteWriter out) {
        int zeros = DecimalWords.omittedZeros(scaleWord);
        if (zeros == 0) {
            return appendDecimal(unscaled, scaleWord, out);
        } else if (unscaled == 0 || !appendDecimal(unscaled, DecimalWords.storedScale(scaleWord), out)) {
            return false; // 0E-18
        }
        int start = out.skip(zeros);
        Arrays.fill(out.array(), start, out.position(), (byte) '0');
        return true;
    }

    private static boolean appendDouble(double number, ByteWriter out) {
        if (!isPlain(number)) {
            return Double.isFinite(number) && appendText(Double.toString(number), out);
        }
        int start = out.skip(NumberOutput.MAX_DOUBLE_BYTES);
        out.truncate(NumberOutput.outputDouble(number, out.array(), start));
        return true;
    }

    private static boolean appendFloat(float number, ByteWriter out) {
        if (!isPlain(number)) {
            return Float.isFinite(number) && appendText(Float.toString(number), out);
        }
        int start = out.skip(NumberOutput.MAX_FLOAT_BYTES);
        out.truncate(NumberOutput.outputFloat(number, out.array(), start));
        return true;
    }

    private static boolean isPlain(double number) {
        return Math.abs(number) >= MIN_PLAIN && Math.abs(number) < MAX_PLAIN;
    }

    private static boolean appendText(String text, ByteWriter out) {
        Utf8Strings.encode(text, out);
        return true;
    }

    private static boolean appendWithOffset(OffsetDateTime time, ByteWriter out) {
        return appendDateTime(
                        time.toLocalDate().toEpochDay(), time.toLocalTime().toNanoOfDay(), out)
                && appendText(time.getOffset().getId(), out);
    }

    private static boolean appendDate(long epochDay, ByteWriter out) {
        if (epochDay < FIRST_DAY || epochDay > LAST_DAY) {
            return false;
        }
        LocalDate date = LocalDate.ofEpochDay(epochDay);
        long digits = eightDigits(10_000 * date.getYear() + 100 * date.getMonthValue() + date.getDayOfMonth());
        appendWord(
                (digits & 0xFFFF_FFFFL) | (long) '-' << 32 | (digits >>> 32 & 0xFFFF) << 40 | (long) '-' << 56,
                Long.BYTES,
                out);
        appendWord(digits >>> 48, 2, out);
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
        out.writeByte('T');
        return appendTime(nanoOfDay, out);
    }

    private static boolean appendTime(long nanoOfDay, ByteWriter out) {
        int seconds = (int) (nanoOfDay / NANOS_PER_SECOND);
        long nanos = nanoOfDay % NANOS_PER_SECOND;
        // The digits of HH0mm0ss, whose zeros become colons.
        long clock = eightDigits(seconds / 3_600 * 1_000_000 + seconds / 60 % 60 * 1_000 + seconds % 60);
        appendWord(clock + (':' - '0') * (1L << 16 | 1L << 40), Long.BYTES, out);
        if (nanos != 0) {
            int digits = nanos % 1_000 != 0 ? 9 : nanos % 1_000_000 != 0 ? 6 : 3;
            appendPart('.', nanos / DecimalWords.powerOfTen(9 - digits), digits, out);
        }
        return true;
    }

    private static void appendPart(char before, long number, int digits, ByteWriter out) {
        out.writeByte(before);
        appendDigits(number, digits, out);
    }

    /** Appends a number that is not negative, with leading zeros up to a number of digits, which it must not exceed. */
    private static void appendDigits(long number, int digits, ByteWriter out) {
        long higher = number / EIGHT_DIGITS;
        if (digits > Long.BYTES) {
            appendDigits(higher, digits - Long.BYTES, out);
        }
        int count = Math.min(digits, Long.BYTES);
        appendWord(eightDigits((int) (number - higher * EIGHT_DIGITS)) >>> (Long.SIZE - Byte.SIZE * count), count, out);
    }

    /** Returns the characters of eight digits, the first in the lowest byte. All lanes of the word are divided at once. */
    private static long eightDigits(int number) {
        long fours = number / 10_000 | (long) (number % 10_000) << 32;
        long hundreds = (fours * 5_243) >>> 19 & 0x7F_0000_007FL;
        long twos = hundreds | (fours - 100 * hundreds) << 16;
        long tens = (twos * 103) >>> 10 & 0xF_000F_000F_000FL;
        return (tens | (twos - 10 * tens) << 8) + '0' * Words.ONES;
    }

    private static void appendWord(long characters, int count, ByteWriter out) {
        int start = out.skip(Long.BYTES);
        Words.set(out.array(), start, characters);
        out.truncate(start + count);
    }
}
