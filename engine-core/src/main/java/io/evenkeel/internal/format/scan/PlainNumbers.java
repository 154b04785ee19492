package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Words;

/**
 * Parses numbers in the common notation: digits with an optional minus sign and decimal point. Any other notation is
 * left to the caller's general parser. Stateless.
 */
public final class PlainNumbers {

    /** Returned for bytes that are not a plain integer, and for this value itself. */
    public static final long NO_WHOLE = Long.MIN_VALUE;

    /** Any integer of this many digits fits a long, and so does one more digit below 9 before them. */
    private static final int MAX_DIGITS = 18;

    /** Integers up to this are exact as doubles. */
    private static final long MAX_EXACT = 1L << 53;

    /** The powers of ten that are exact as doubles. */
    private static final double[] TENS = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };

    private static final long[] WHOLE_TENS = {1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000};

    /** The largest integer that is still exact with any eight more digits. */
    private static final long MAX_ABOVE = MAX_EXACT / 100_000_000 - 1;

    /** A smaller number has room for another digit. */
    private static final long FULL = 100_000_000_000_000_000L;

    /** A generous bound for the relative error of a remainder. */
    private static final double DOUBT = 0x1p-40;

    private static final long ZEROS = 0x3030303030303030L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /** Carries a digit value above 9 into the high bit of its byte. */
    private static final long ABOVE_NINE = 0x7676767676767676L;

    private static final long SECOND_BYTES = 0x000000FF000000FFL;

    private PlainNumbers() {}

    /**
     * Parses up to eight digits in parallel, combining them in pairs, then fours, then all. Returns a negative number
     * if there is another character, or fewer than eight bytes are readable.
     */
    private static long digits(byte[] bytes, int start, int count) {
        if (count == 0) {
            return 0;
        } else if (start > bytes.length - Long.BYTES) {
            return -1;
        }
        long digits = (Words.get(bytes, start) ^ ZEROS) << (Long.SIZE - Byte.SIZE * count);
        if ((((digits + ABOVE_NINE) | digits) & HIGH_BITS) != 0) {
            return -1;
        }
        long pairs = digits * 10 + (digits >>> Byte.SIZE);
        return ((pairs & SECOND_BYTES) * (100 + (1_000_000L << Integer.SIZE))
                        + (pairs >>> Short.SIZE & SECOND_BYTES) * (1 + (10_000L << Integer.SIZE)))
                >>> Integer.SIZE;
    }

    /** Returns the offset of the decimal point, or the end. */
    private static int point(byte[] bytes, int start, int end) {
        int at = start;
        while (at < end && bytes[at] != '.') {
            at++;
        }
        return at;
    }

    /** Returns the integer, or {@link #NO_WHOLE}. */
    public static long whole(byte[] bytes, int start, int length) {
        boolean isNegative = length > 0 && bytes[start] == '-';
        int at = isNegative ? start + 1 : start;
        int end = start + length;
        if (at == end || end - at > MAX_DIGITS + (bytes[at] < '9' ? 1 : 0)) {
            return NO_WHOLE;
        }
        long few = end - at <= Long.BYTES ? digits(bytes, at, end - at) : -1;
        if (few >= 0) {
            return isNegative ? -few : few;
        }
        long number = 0;
        for (; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9) {
                return NO_WHOLE;
            }
            number = 10 * number + digit;
        }
        return isNegative ? -number : number;
    }

    /**
     * Returns the nearest double, or NaN. The quotient of two exact numbers is rounded once, and so correctly.
     *
     * @param mayHavePoint whether the decimal separator is a point
     */
    public static double decimal(byte[] bytes, int start, int length, boolean mayHavePoint) {
        boolean isNegative = length > 0 && bytes[start] == '-';
        int first = isNegative ? start + 1 : start;
        int end = start + length;
        int split = mayHavePoint ? point(bytes, first, end) : end;
        if (split - first <= Long.BYTES && end - split <= Long.BYTES + 1 && end - first > 1) {
            int behind = Math.max(0, end - split - 1);
            long above = digits(bytes, first, split - first);
            long below = digits(bytes, split + 1, behind);
            if (above >= 0 && below >= 0 && above <= MAX_ABOVE) {
                double quotient = (above * WHOLE_TENS[behind] + below) / TENS[behind];
                return isNegative ? -quotient : quotient;
            }
        }
        int point = -1;
        long number = 0;
        for (int at = first; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9 && number < FULL) {
                number = 10 * number + digit;
            } else if (bytes[at] == '.' && point < 0 && mayHavePoint) {
                point = at;
            } else {
                return Double.NaN;
            }
        }
        int digits = end - first - (point < 0 ? 0 : 1);
        int behind = point < 0 ? 0 : end - point - 1;
        double quotient = digits == 0 ? Double.NaN : scaled(number, behind);
        return isNegative ? -quotient : quotient;
    }

    /** Returns the double that is nearest to a decimal that is not negative, or NaN. */
    public static double scaled(long unscaled, int scale) {
        if (scale >= TENS.length || unscaled >= 10 * FULL) {
            return Double.NaN;
        }
        return unscaled <= MAX_EXACT ? unscaled / TENS[scale] : quotient(unscaled, TENS[scale]);
    }

    /** Returns true only if the nearest double, rounded to the scale of a decimal that is not negative, is that decimal. */
    public static boolean survivesAsDouble(long unscaled, int scale) {
        double nearest = scaled(unscaled, scale);
        double rough = (double) unscaled;
        return !Double.isNaN(nearest)
                && Math.abs(Math.fma(nearest, TENS[scale], -rough) - (double) (unscaled - (long) rough)) < 0.499;
    }

    /**
     * Divides an integer that is not exact as a double. It corrects the quotient of the nearest double by the
     * remainder, which a fused multiply-add yields exactly. Returns NaN if the result is too close to the midpoint of
     * two doubles to be sure.
     */
    private static double quotient(long number, double divisor) {
        double near = (double) number;
        double rough = near / divisor;
        double rest = (Math.fma(-rough, divisor, near) + (double) (number - (long) near)) / divisor;
        double mended = rough + rest * (1 + DOUBT);
        return mended == rough + rest * (1 - DOUBT) ? mended : Double.NaN;
    }
}
