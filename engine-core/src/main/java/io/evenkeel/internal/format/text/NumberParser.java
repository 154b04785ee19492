package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.format.scan.PlainNumbers;
import io.evenkeel.internal.record.ScalarType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses numbers that fit a long without their decimal mark. They may have a minus sign, the column's currency sign, and digits in groups
 * of three. The word of a primitive number is that of a vector. Confined to one thread.
 */
final class NumberParser implements ByteParser {
    /** Equals no byte. */
    private static final int NONE = 256;

    private static final int MAX_LENGTH = 64;

    /** The bits of a double that a float lacks. */
    private static final long BELOW_FLOAT = (1 << 29) - 1;

    private final ScalarType type;
    private final int mark;
    private final int grouping;

    /** Whether a number with one separator is known to be grouped. */
    private final boolean isMarkKnown;

    private final byte[] currency;
    private final long[] word = new long[1];

    /** The last number that was scanned. */
    private boolean isNegative;

    private long magnitude;
    private int scale;

    /** The zeros at the end of its fraction that did not fit. */
    private int droppedZeros;

    NumberParser(ScalarType type, ValueSpelling spelling) {
        DecimalMark known = spelling.decimalMark();
        this.type = type;
        this.mark = known.readsPoint() ? '.' : known == DecimalMark.COMMA ? ',' : NONE;
        this.grouping = known.readsPoint() ? ',' : known == DecimalMark.COMMA ? '.' : NONE;
        this.isMarkKnown = known == DecimalMark.POINT || known == DecimalMark.COMMA;
        this.currency = spelling.currency().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean parse(byte[] bytes, int start, int length, long[] first, long[] second, int position) {
        if (length <= 0 || !scan(bytes, start, start + length)) {
            return false;
        } else if (type != ScalarType.BIG_DECIMAL) {
            return (type == ScalarType.DOUBLE || type == ScalarType.FLOAT)
                    ? storeFloating(first, position)
                    : storeInteger(first, position);
        }
        long unscaled = isNegative ? -magnitude : magnitude;
        return DecimalWords.store(
                unscaled >> (Long.SIZE - 1), unscaled, scale, scale + droppedZeros, first, second, position);
    }

    @Override
    public @Nullable Object value(byte[] bytes, int start, int length) {
        if (type == ScalarType.BIG_DECIMAL) {
            return length > 0 && scan(bytes, start, start + length)
                    ? BigDecimal.valueOf(isNegative ? -magnitude : magnitude, scale)
                            .setScale(scale + droppedZeros)
                    : null;
        } else if (!parse(bytes, start, length, word, word, 0)) {
            return null;
        }
        return switch (type) {
            case BYTE -> Byte.valueOf((byte) word[0]);
            case SHORT -> Short.valueOf((short) word[0]);
            case INT -> Integer.valueOf((int) word[0]);
            case FLOAT -> Float.valueOf(Float.intBitsToFloat((int) word[0]));
            case DOUBLE -> Double.valueOf(Double.longBitsToDouble(word[0]));
            default -> Long.valueOf(word[0]);
        };
    }

    private boolean storeFloating(long[] into, int position) {
        double nearest = PlainNumbers.scaled(magnitude, scale);
        double signed = isNegative ? -nearest : nearest;
        long bits = Double.doubleToRawLongBits(signed);
        into[position] = type == ScalarType.DOUBLE ? bits : Float.floatToRawIntBits((float) signed);
        // Rounding twice is wrong only if the double is midway between two floats.
        return !Double.isNaN(nearest) && (type == ScalarType.DOUBLE || (bits & BELOW_FLOAT) != BELOW_FLOAT / 2 + 1);
    }

    private boolean storeInteger(long[] into, int position) {
        long value = isNegative ? -magnitude : magnitude;
        for (int zeros = 0; zeros < scale; zeros++) {
            if (value % 10 != 0) {
                return false;
            }
            value /= 10;
        }
        into[position] = value;
        return switch (type) {
            case BYTE -> value == (byte) value;
            case SHORT -> value == (short) value;
            case INT -> value == (int) value;
            default -> true;
        };
    }

    private boolean scan(byte[] bytes, int start, int end) {
        isNegative = bytes[start] == '-';
        int first = isNegative ? start + 1 : start;
        int last = end - currency.length;
        if (end - start > MAX_LENGTH) {
            return false;
        } else if (currency.length > 0 && last > first) {
            if (isCurrency(bytes, first)) {
                return scanDigits(bytes, first + currency.length, end);
            } else if (isCurrency(bytes, last)) {
                return scanDigits(bytes, first, bytes[last - 1] == ' ' ? last - 1 : last);
            }
        }
        return scanDigits(bytes, first, end);
    }

    private boolean isCurrency(byte[] bytes, int at) {
        return Arrays.equals(bytes, at, at + currency.length, currency, 0, currency.length);
    }

    private boolean scanDigits(byte[] bytes, int first, int end) {
        long number = 0;
        int point = end;
        int group = -1;
        int zeros = 0;
        for (int at = first; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9 && number < Long.MAX_VALUE / 10) {
                number = 10 * number + digit;
            } else if (digit == 0 && point < end) {
                zeros++;
            } else if (at == first || at == end - 1 || point < end || (group >= 0 && at - group != 4)) {
                return false;
            } else if (bytes[at] == mark) {
                point = at;
            } else if (bytes[at] == grouping && (group >= 0 || (at - first <= 3 && bytes[first] != '0'))) {
                group = at;
            } else {
                return false;
            }
        }
        magnitude = number;
        scale = Math.max(0, end - point - 1 - zeros);
        droppedZeros = zeros;
        return end > first && (group < 0 || point < end || (isMarkKnown && end - group == 4));
    }
}
