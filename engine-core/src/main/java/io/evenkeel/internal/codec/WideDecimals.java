package io.evenkeel.internal.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Shortcuts for decimals that exceed a long only by trailing zeros, as amounts in a column of {@code DECIMAL(38,18)} do. The JDK
 * removes or prints such zeros with a long division for each. Stateless.
 */
public final class WideDecimals {
    private static final int MAX_DIGITS = LogicalType.MAX_DECIMAL_DIGITS;
    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(MAX_DIGITS + 1).toArray();

    /** The largest unscaled value of a decimal in a column. */
    public static final long MAX_UNSCALED = POWERS[MAX_DIGITS] - 1;

    /** The inverses of the powers of 5 modulo 2^64. */
    private static final long[] INVERSES = LongStream.iterate(1, inverse -> inverse * 0xCCCC_CCCC_CCCC_CCCDL)
            .limit(MAX_DIGITS + 1)
            .toArray();

    private WideDecimals() {}

    /** Returns ten to the power of 0 to 18. */
    public static long powerOfTen(int exponent) {
        return POWERS[exponent];
    }

    /** Returns the number of digits of a number that is not negative. */
    public static int digits(long number) {
        int fewer = ((Long.SIZE - Long.numberOfLeadingZeros(number)) * 1_233) >>> 12; // times log10(2)
        return fewer + ((number | 1) >= POWERS[fewer] ? 1 : 0);
    }

    /** Returns a decimal of 18 digits with the value of one that has 19 to 36; null if there is none. */
    public static @Nullable BigDecimal narrow(BigDecimal decimal) {
        int zeros = decimal.precision() - MAX_DIGITS;
        if (zeros < 1 || zeros > MAX_DIGITS || decimal.scale() < 0) {
            return null;
        }
        BigInteger unscaled = decimal.unscaledValue();
        long low = unscaled.longValue();
        long high = unscaled.shiftRight(Long.SIZE).longValue();
        // An exact division by 10^k is a shift by k and a multiplication by the inverse of 5^k.
        long quotient = (low >>> zeros | high << -zeros) * INVERSES[zeros];
        boolean isExact = quotient * POWERS[zeros] == low && Math.multiplyHigh(quotient, POWERS[zeros]) == high;
        return isExact ? BigDecimal.valueOf(quotient, decimal.scale() - zeros) : null;
    }

    /** Returns what {@link BigDecimal#stripTrailingZeros} does. */
    static BigDecimal strip(BigDecimal decimal) {
        return Objects.requireNonNullElse(narrow(decimal), decimal).stripTrailingZeros();
    }
}
