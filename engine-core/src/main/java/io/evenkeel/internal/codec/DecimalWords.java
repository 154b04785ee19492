package io.evenkeel.internal.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The two words of a {@link BigDecimal} in a column: an unscaled value of at most 18 digits, and a <em>scale word</em>.
 *
 * <p>Up to a scale of 9, these are the decimal's own unscaled value and scale. A larger scale mostly comes from a
 * column type such as Spark's default {@code DECIMAL(38,18)}, whose amounts exceed a long only by their trailing zeros.
 * Such a decimal is stored with 4, 8, 12 or 16 digits after the point: the fewest that hold it exactly, or else all of
 * them. The low byte of the scale word has this <em>stored scale</em>, and the next byte the number of omitted zeros.
 * The steps are coarse so that the scale word of a column is usually constant.
 *
 * <p>These are the <em>canonical</em> words, and columns hold no others, so equal decimals have equal words.
 * Intermediate results and sums may have any stored scale up to their scale. Stateless.
 */
public final class DecimalWords {

    /** The most digits of an unscaled value. */
    public static final int MAX_DIGITS = 18;

    /** The largest scale of a decimal in words. */
    public static final int MAX_SCALE = 64;

    /** The largest scale at which no zeros are omitted. */
    public static final int MAX_PLAIN_SCALE = 9;

    /** The result of a conversion that is not exact, or has too many digits. */
    public static final long NONE = Long.MIN_VALUE;

    private static final int STEP = 4;

    private static final long[] POWERS =
            LongStream.iterate(1, power -> 10 * power).limit(MAX_DIGITS + 1).toArray();

    /** The largest unscaled value. */
    public static final long MAX_UNSCALED = POWERS[MAX_DIGITS] - 1;

    /** The inverses of the powers of 5 modulo 2^64. */
    private static final long[] INVERSES = LongStream.iterate(1, inverse -> inverse * 0xCCCC_CCCC_CCCC_CCCDL)
            .limit(MAX_DIGITS + 1)
            .toArray();

    private DecimalWords() {}

    /** Returns ten to the power of 0 to 18. */
    public static long powerOfTen(int exponent) {
        return POWERS[exponent];
    }

    /** Returns the number of digits of a number that is not negative. */
    public static int digits(long number) {
        int fewer = ((Long.SIZE - Long.numberOfLeadingZeros(number)) * 1_233) >>> 12; // times log10(2)
        return fewer + ((number | 1) >= POWERS[fewer] ? 1 : 0);
    }

    /** Returns a scale word. A stored scale that is smaller than the scale must not be negative. */
    public static long scaleWord(long storedScale, long scale) {
        return storedScale + ((scale - storedScale) << Byte.SIZE);
    }

    /** Returns the number of trailing zeros that an unscaled value omits. */
    public static int omittedZeros(long scaleWord) {
        return (int) (scaleWord >> Byte.SIZE & ~(scaleWord >> (Long.SIZE - 1))) & 0xFF;
    }

    /** Returns the number of digits after the point that an unscaled value has. */
    public static int storedScale(long scaleWord) {
        return (int) scaleWord - (omittedZeros(scaleWord) << Byte.SIZE);
    }

    /** Returns the {@link BigDecimal#scale}. */
    public static int scale(long scaleWord) {
        return storedScale(scaleWord) + omittedZeros(scaleWord);
    }

    /** Returns the decimal of any words. */
    public static BigDecimal toDecimal(long unscaled, long scaleWord) {
        BigDecimal stored = BigDecimal.valueOf(unscaled, storedScale(scaleWord));
        return omittedZeros(scaleWord) == 0 ? stored : stored.setScale(scale(scaleWord));
    }

    /** Returns whether a decimal has at most a number of digits, including the omitted zeros. */
    public static boolean hasPrecision(long unscaled, long scaleWord, int precision) {
        int digits = Math.min(precision - omittedZeros(scaleWord), MAX_DIGITS);
        return digits >= 0 && unscaled < POWERS[digits] && unscaled > -POWERS[digits];
    }

    /** Returns whether a scale word is canonical with every unscaled value. */
    public static boolean isAlwaysCanonical(long scaleWord) {
        return scaleWord <= MAX_PLAIN_SCALE
                || (storedScale(scaleWord) == STEP
                        && scale(scaleWord) > MAX_PLAIN_SCALE
                        && scale(scaleWord) <= MAX_SCALE);
    }

    /** Returns the canonical unscaled value for words of at most 18 digits; {@link #NONE} if the decimal has no words. */
    public static long canonicalUnscaled(long unscaled, long scaleWord) {
        if (isAlwaysCanonical(scaleWord)) {
            return unscaled;
        }
        return scale(scaleWord) > MAX_SCALE
                ? NONE
                : rescale(unscaled, canonicalStoredScale(unscaled, scaleWord) - storedScale(scaleWord));
    }

    /** Returns the scale word that belongs to {@link #canonicalUnscaled}. */
    public static long canonicalScaleWord(long unscaled, long scaleWord) {
        return isAlwaysCanonical(scaleWord)
                ? scaleWord
                : scaleWord(canonicalStoredScale(unscaled, scaleWord), scale(scaleWord));
    }

    private static int canonicalStoredScale(long unscaled, long scaleWord) {
        int present = storedScale(scaleWord);
        int scale = scale(scaleWord);
        int stored = firstStoredScale(scale);
        while (stored < present && rescale(unscaled, stored - present) == NONE) {
            stored = nextStoredScale(stored, scale);
        }
        return stored;
    }

    private static int firstStoredScale(int scale) {
        return scale <= MAX_PLAIN_SCALE ? scale : STEP;
    }

    private static int nextStoredScale(int stored, int scale) {
        return stored + STEP <= MAX_DIGITS ? Math.min(stored + STEP, scale) : scale;
    }

    /** Appends zeros to an unscaled value, or removes them if their number is negative. Returns {@link #NONE} on failure. */
    public static long rescale(long unscaled, int zeros) {
        if (zeros < 0) {
            return divideExactly(unscaled >> (Long.SIZE - 1), unscaled, -zeros);
        }
        int appended = Math.min(zeros, MAX_DIGITS);
        long bound = POWERS[MAX_DIGITS - appended];
        return unscaled < bound && unscaled > -bound ? unscaled * POWERS[appended] : NONE;
    }

    /**
     * Divides a 128-bit integer by 10^zeros. An exact division is a shift by {@code zeros} and a multiplication by the
     * inverse of 5^zeros, and multiplying back shows whether it was exact. More than 18 zeros need an integer that fits
     * a long.
     */
    private static long divideExactly(long high, long low, int zeros) {
        if (zeros > MAX_DIGITS) {
            return low == 0 ? 0 : NONE;
        }
        long quotient = zeros == 0 ? low : (low >>> zeros | high << -zeros) * INVERSES[zeros];
        boolean isExact = quotient * POWERS[zeros] == low && Math.multiplyHigh(quotient, POWERS[zeros]) == high;
        return isExact && quotient <= MAX_UNSCALED && quotient >= -MAX_UNSCALED ? quotient : NONE;
    }

    /** Returns whether {@link #store} accepts unscaled values that exceed a long with these arguments. */
    public static boolean storesWide(int digits, int scale) {
        return digits - firstStoredScale(scale) <= MAX_DIGITS;
    }

    /**
     * Stores the canonical words of a decimal at a position.
     *
     * @param high the upper half of a 128-bit unscaled value; see {@link #storesWide}
     * @param digits the number of digits after the point in that value
     * @param scale the scale of the decimal, which may differ from {@code digits} by trailing zeros
     * @return false if it has no words
     */
    @SuppressWarnings("LoopConditionChecker") // the condition only guards the entry; the body returns
    public static boolean store(
            long high, long low, int digits, int scale, long[] unscaled, long[] scaleWords, int position) {
        for (int stored = firstStoredScale(scale); scale <= MAX_SCALE; stored = nextStoredScale(stored, scale)) {
            long value = divideExactly(high, low, Math.max(0, digits - stored));
            value = stored > digits ? rescale(value, stored - digits) : value;
            if (value != NONE) {
                unscaled[position] = value;
                scaleWords[position] = scaleWord(stored, scale);
                return true;
            } else if (stored == scale) {
                break;
            }
        }
        return false;
    }

    /** Returns whether a decimal has words. */
    static boolean fits(BigDecimal decimal) {
        return decimal.scale() <= MAX_PLAIN_SCALE ? decimal.precision() <= MAX_DIGITS : longScaleWords(decimal) != null;
    }

    /** Returns the canonical unscaled value of a decimal that has words. */
    static long unscaledOf(BigDecimal decimal) {
        // Unlike unscaledValue(), this needs no BigInteger.
        return decimal.scale() <= MAX_PLAIN_SCALE
                ? decimal.scaleByPowerOfTen(decimal.scale()).longValue()
                : Objects.requireNonNull(longScaleWords(decimal)).unscaled();
    }

    /** Returns its scale word. */
    static long scaleWordOf(BigDecimal decimal) {
        return decimal.scale() <= MAX_PLAIN_SCALE
                ? decimal.scale()
                : Objects.requireNonNull(longScaleWords(decimal)).scaleWord();
    }

    /** Returns what {@link BigDecimal#stripTrailingZeros} does, which takes a long division for each omitted zero. */
    static BigDecimal strip(BigDecimal decimal) {
        Words words = decimal.scale() <= MAX_PLAIN_SCALE ? null : longScaleWords(decimal);
        return (words == null ? decimal : BigDecimal.valueOf(words.unscaled(), storedScale(words.scaleWord())))
                .stripTrailingZeros();
    }

    private record Words(long unscaled, long scaleWord) {}

    /** Returns the words of a decimal whose scale is above {@link #MAX_PLAIN_SCALE}; null if it has none. */
    @SuppressWarnings("LoopConditionChecker") // the condition only guards the entry; the body returns
    private static @Nullable Words longScaleWords(BigDecimal decimal) {
        int scale = decimal.scale();
        BigInteger integer = decimal.unscaledValue();
        for (int stored = STEP; scale <= MAX_SCALE; stored = nextStoredScale(stored, scale)) {
            long quotient = divideExactly(integer, scale - stored);
            if (quotient != NONE) {
                return new Words(quotient, scaleWord(stored, scale));
            } else if (stored == scale) {
                break;
            }
        }
        return null;
    }

    private static long divideExactly(BigInteger integer, int zeros) {
        int bits = integer.bitLength();
        if (bits < Long.SIZE) {
            return rescale(integer.longValue(), -zeros);
        } else if (integer.getLowestSetBit() < zeros || bits > Long.SIZE + 4 * zeros) {
            return NONE;
        } else if (zeros <= MAX_DIGITS) {
            return bits < 2 * Long.SIZE
                    ? divideExactly(integer.shiftRight(Long.SIZE).longValue(), integer.longValue(), zeros)
                    : NONE;
        }
        BigInteger[] parts = integer.divideAndRemainder(BigInteger.valueOf(POWERS[MAX_DIGITS]));
        return parts[1].signum() == 0 ? divideExactly(parts[0], zeros - MAX_DIGITS) : NONE;
    }
}
