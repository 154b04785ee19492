package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.codec.LogicalType.MAX_DECIMAL_DIGITS;
import static io.evenkeel.internal.exec.project.StringKernels.DECLINED;

import io.evenkeel.internal.codec.WideDecimals;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.ByteSearch;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;

/**
 * The JDK's parsers of numbers and ISO 8601, for the plainest spellings. They decline any other string. The parsers of the file
 * readers cannot stand in for them, because they accept more than the JDK does. Stateless.
 */
final class ParseKernels {
    private static final int MAX_INT_DIGITS = 9;

    /** With no more digits a number is an exact double, so one division rounds it correctly. */
    private static final int MAX_DOUBLE_DIGITS = 15;

    private static final int NANO_DIGITS = 9;

    /** A 0 stands for any digit. */
    private static final String SHAPE = "0000-00-00T00:00:00.000000000";

    private static final int DATE_LENGTH = SHAPE.indexOf('T');
    private static final int SECONDS_LENGTH = SHAPE.indexOf('.');

    private ParseKernels() {}

    /** Returns a kernel for each word of the result; none if the call is no such parser. */
    static List<StringKernels.Kernel> of(Expression call) {
        return switch (call.signature()) {
            case "Integer.parseInt(String)", "Integer.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> unscaled(bytes, start, end, 0, MAX_INT_DIGITS));
            case "Long.parseLong(String)", "Long.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> unscaled(bytes, start, end, 0, MAX_DECIMAL_DIGITS));
            case "Double.parseDouble(String)", "Double.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> doubleBits(bytes, start, end));
            case Expression.PARSE_DECIMAL + "(String)" ->
                List.of(
                        (bytes, start, end, first, second) ->
                                unscaled(bytes, start, end, scale(bytes, start, end), MAX_DECIMAL_DIGITS),
                        (bytes, start, end, first, second) -> scale(bytes, start, end));
            case "LocalDate.parse(String)" ->
                List.of((bytes, start, end, first, second) ->
                        end - start == DATE_LENGTH && hasShape(bytes, start, end) ? epochDay(bytes, start) : DECLINED);
            case "Instant.parse(String)" ->
                List.of(
                        (bytes, start, end, first, second) ->
                                isInstant(bytes, start, end) ? epochSecond(bytes, start) : DECLINED,
                        (bytes, start, end, first, second) -> isInstant(bytes, start, end)
                                ? nanos(bytes, start + SECONDS_LENGTH + 1, end - 1)
                                : DECLINED);
            default -> List.of();
        };
    }

    /** Returns the number of characters after the first point, or 0. */
    private static int scale(byte[] bytes, int start, int end) {
        int point = ByteSearch.find((byte) '.', bytes, start, end);
        return point < 0 ? 0 : end - point - 1;
    }

    /** Returns the digits of a number that has a point before the last {@code scale} of them, or none if that is 0. */
    private static long unscaled(byte[] bytes, int start, int end, int scale, int maxDigits) {
        int first = start < end && bytes[start] == '-' ? start + 1 : start;
        int point = scale == 0 ? end : end - scale - 1;
        if (point == first || point - first + scale > maxDigits) {
            return DECLINED;
        }
        long whole = digits(bytes, first, point - first);
        long fraction = digits(bytes, point + 1, scale);
        long magnitude = whole * WideDecimals.powerOfTen(scale) + fraction;
        return (whole | fraction) < 0 ? DECLINED : first > start ? -magnitude : magnitude;
    }

    /** Returns -1 if a byte is no digit. */
    private static long digits(byte[] bytes, int start, int count) {
        long number = 0;
        for (int at = start; at < start + count; at++) {
            if (!isDigit(bytes[at])) {
                return -1;
            }
            number = 10 * number + bytes[at] - '0';
        }
        return number;
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    private static long doubleBits(byte[] bytes, int start, int end) {
        int scale = scale(bytes, start, end);
        long unscaled = unscaled(bytes, start, end, scale, MAX_DOUBLE_DIGITS);
        return unscaled == DECLINED || (unscaled == 0 && bytes[start] == '-')
                ? DECLINED
                : Double.doubleToRawLongBits((double) unscaled / (double) WideDecimals.powerOfTen(scale));
    }

    private static boolean isInstant(byte[] bytes, int start, int end) {
        int length = end - 1 - start;
        return length >= SECONDS_LENGTH
                && length != SECONDS_LENGTH + 1
                && length <= SHAPE.length()
                && bytes[end - 1] == 'Z'
                && hasShape(bytes, start, end - 1);
    }

    private static boolean hasShape(byte[] bytes, int start, int end) {
        for (int at = start; at < end; at++) {
            char expected = SHAPE.charAt(at - start);
            if (expected == '0' ? !isDigit(bytes[at]) : bytes[at] != expected) {
                return false;
            }
        }
        return true;
    }

    private static long epochDay(byte[] bytes, int start) {
        try {
            return LocalDate.of((int) digits(bytes, start, 4), (int) digits(bytes, start + 5, 2), (int)
                            digits(bytes, start + 8, 2))
                    .toEpochDay();
        } catch (DateTimeException e) {
            return DECLINED;
        }
    }

    private static long epochSecond(byte[] bytes, int start) {
        long day = epochDay(bytes, start);
        long hour = digits(bytes, start + 11, 2);
        long minute = digits(bytes, start + 14, 2);
        long second = digits(bytes, start + 17, 2);
        return day == DECLINED || hour > 23 || minute > 59 || second > 59
                ? DECLINED
                : ((day * 24 + hour) * 60 + minute) * 60 + second;
    }

    private static long nanos(byte[] bytes, int start, int end) {
        return start > end
                ? 0
                : digits(bytes, start, end - start) * WideDecimals.powerOfTen(NANO_DIGITS - (end - start));
    }
}
