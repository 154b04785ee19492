package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.codec.DecimalWords.MAX_DIGITS;
import static io.evenkeel.internal.exec.project.StringKernels.DECLINED;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.ByteSearch;
import java.util.List;

/**
 * The JDK's parsers of numbers, for the plainest spellings. They decline any other string. The parsers of the file
 * readers cannot stand in for them, because they accept more than the JDK does. Stateless.
 */
final class ParseKernels {
    private static final int MAX_INT_DIGITS = 9;

    /** With no more digits a number is an exact double, so one division rounds it correctly. */
    private static final int MAX_DOUBLE_DIGITS = 15;

    private ParseKernels() {}

    /** Returns a kernel for each word of the result; none if the call is no such parser. */
    static List<StringKernels.Kernel> of(Expression call) {
        return switch (call.signature()) {
            case "Integer.parseInt(String)", "Integer.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> unscaled(bytes, start, end, 0, MAX_INT_DIGITS));
            case "Long.parseLong(String)", "Long.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> unscaled(bytes, start, end, 0, MAX_DIGITS));
            case "Double.parseDouble(String)", "Double.valueOf(String)" ->
                List.of((bytes, start, end, first, second) -> doubleBits(bytes, start, end));
            case Expression.PARSE_DECIMAL + "(String)" ->
                List.of(
                        (bytes, start, end, first, second) -> decimalUnscaled(bytes, start, end),
                        (bytes, start, end, first, second) -> decimalScaleWord(bytes, start, end));
            default -> TimeParsers.of(call);
        };
    }

    private static long decimalUnscaled(byte[] bytes, int start, int end) {
        int scale = scale(bytes, start, end);
        long unscaled = unscaled(bytes, start, end, scale, MAX_DIGITS);
        return unscaled == DECLINED ? DECLINED : DecimalWords.canonicalUnscaled(unscaled, scale);
    }

    private static long decimalScaleWord(byte[] bytes, int start, int end) {
        int scale = scale(bytes, start, end);
        if (scale <= DecimalWords.MAX_PLAIN_SCALE) {
            return scale;
        }
        long unscaled = unscaled(bytes, start, end, scale, MAX_DIGITS);
        return unscaled == DECLINED ? DECLINED : DecimalWords.canonicalScaleWord(unscaled, scale);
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
        long magnitude = whole * DecimalWords.powerOfTen(scale) + fraction;
        return (whole | fraction) < 0 ? DECLINED : first > start ? -magnitude : magnitude;
    }

    /** Returns -1 if a byte is no digit. */
    static long digits(byte[] bytes, int start, int count) {
        long number = 0;
        for (int at = start; at < start + count; at++) {
            if (!isDigit(bytes[at])) {
                return -1;
            }
            number = 10 * number + bytes[at] - '0';
        }
        return number;
    }

    /** See {@link Expression#LACKS_NUMBER}. The JDK also accepts the digits of other scripts. */
    static boolean lacksNumber(byte[] bytes, int start, int end, boolean hasWords) {
        for (int at = start; at < end; at++) {
            byte next = bytes[at];
            if (next < 0
                    || isDigit(next)
                    || (hasWords && (startsWith("NaN", bytes, at, end) || startsWith("Infinity", bytes, at, end)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean startsWith(String word, byte[] bytes, int start, int end) {
        int length = 0;
        while (length < word.length() && start + length < end && bytes[start + length] == word.charAt(length)) {
            length++;
        }
        return length == word.length();
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }

    private static long doubleBits(byte[] bytes, int start, int end) {
        int scale = scale(bytes, start, end);
        long unscaled = unscaled(bytes, start, end, scale, MAX_DOUBLE_DIGITS);
        return unscaled == DECLINED || (unscaled == 0 && bytes[start] == '-')
                ? DECLINED
                : Double.doubleToRawLongBits((double) unscaled / (double) DecimalWords.powerOfTen(scale));
    }
}
