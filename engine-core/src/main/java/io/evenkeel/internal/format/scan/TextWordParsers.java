package io.evenkeel.internal.format.scan;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Parses the common notations of timestamps, decimals and UUIDs from bytes to words. Stateless. */
final class TextWordParsers {
    private static final int UUID_LENGTH = 36;
    private static final int MAX_DECIMAL_DIGITS = 18;

    private TextWordParsers() {}

    /** Returns the parser of a class, or null. Dates and enums have none: they are few, so a lookup is faster. */
    static @Nullable WordParser of(Class<?> type) {
        if (type == Instant.class) {
            return (bytes, start, length, first, second, at) ->
                    IsoTimes.timestamp(true, bytes, start, length, first, second, at);
        } else if (type == LocalDateTime.class) {
            return (bytes, start, length, first, second, at) ->
                    IsoTimes.timestamp(false, bytes, start, length, first, second, at);
        } else if (type == BigDecimal.class) {
            return TextWordParsers::decimal;
        }
        return type == UUID.class ? TextWordParsers::uuid : null;
    }

    /** Parses up to 18 digits with an optional minus sign, and an optional point between them. */
    private static boolean decimal(byte[] bytes, int start, int length, long[] unscaled, long[] scale, int position) {
        int end = start + length;
        int first = bytes[start] == '-' ? start + 1 : start;
        int point = -1;
        long number = 0;
        for (int at = first; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9) {
                number = 10 * number + digit;
            } else if (bytes[at] == '.' && point < 0 && at > first && at < end - 1) {
                point = at;
            } else {
                return false;
            }
        }
        int digits = end - first - (point < 0 ? 0 : 1);
        unscaled[position] = first > start ? -number : number;
        scale[position] = point < 0 ? 0 : end - point - 1;
        return digits > 0 && digits <= MAX_DECIMAL_DIGITS;
    }

    private static boolean uuid(byte[] bytes, int start, int length, long[] high, long[] low, int position) {
        if (length != UUID_LENGTH
                || bytes[start + 8] != '-'
                || bytes[start + 13] != '-'
                || bytes[start + 18] != '-'
                || bytes[start + 23] != '-') {
            return false;
        }
        long first = hex(bytes, start, 8);
        long second = hex(bytes, start + 9, 4);
        long third = hex(bytes, start + 14, 4);
        long fourth = hex(bytes, start + 19, 4);
        long fifth = hex(bytes, start + 24, 12);
        high[position] = first << 32 | second << 16 | third;
        low[position] = fourth << 48 | fifth;
        return (first | second | third | fourth | fifth) >= 0;
    }

    /** Returns the value of up to 12 hexadecimal digits, or a negative number. */
    private static long hex(byte[] bytes, int start, int count) {
        long number = 0;
        for (int at = start; at < start + count; at++) {
            number = number << 4 | (HexFormat.isHexDigit(bytes[at] & 0xFF) ? HexFormat.fromHexDigit(bytes[at]) : -1);
        }
        return number;
    }
}
