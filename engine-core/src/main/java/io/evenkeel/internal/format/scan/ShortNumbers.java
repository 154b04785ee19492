package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Words;

/**
 * Parses many short {@link PlainNumbers} into words, without branches that depend on sign or length. Each loop returns
 * the first row that it could not parse. Stateless.
 */
final class ShortNumbers {

    private static final long ZEROS = '0' * Words.ONES;

    /** Carries a digit value above 9 into the high bit of its byte. */
    private static final long ABOVE_NINE = 0x76 * Words.ONES;

    private static final long[] TENS = {1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000};

    /** The powers of ten, each with both signs. */
    private static final double[] DIVISORS = {
        1e0, -1e0, 1e1, -1e1, 1e2, -1e2, 1e3, -1e3, 1e4, -1e4, 1e5, -1e5, 1e6, -1e6, 1e7, -1e7, 1e8, -1e8
    };

    private ShortNumbers() {}

    /** Returns 1 for a minus sign, and otherwise 0. */
    private static int minus(byte first) {
        return (((first & 0xFF) ^ '-') - 1) >>> 31;
    }

    /** Returns the values of 0 to 8 digits, padded with leading zeros. */
    private static long digits(long word, int count) {
        int half = 32 - 4 * count;
        return (word ^ ZEROS) << half << half;
    }

    /** Returns the high bit of each byte that is not a digit. The lowest one is exact. */
    private static long others(long digits) {
        return ((digits + ABOVE_NINE) | digits) & Words.HIGH_BITS;
    }

    /** Combines digits in pairs, then fours, then all eight. */
    private static long value(long digits) {
        long twos = (digits * (10 << 8 | 1)) >>> 8 & 0x00FF00FF00FF00FFL;
        long fours = (twos * (100 << 16 | 1)) >>> 16 & 0x0000FFFF0000FFFFL;
        return (fours * (10_000L << 32 | 1)) >>> 32;
    }

    /** Parses integers of up to eight digits. */
    static int ints(Slices slices, int from, int to, long[] into, int at) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        for (int row = from; row < to; row++) {
            int minus = minus(bytes[starts[row]]);
            int count = lengths[row] - minus;
            long digits = (Words.get(bytes, starts[row] + minus) ^ ZEROS) << (-Byte.SIZE * count);
            if ((others(digits) | (count - 1) >>> 3) != 0) {
                return row;
            }
            into[at + row] = (value(digits) ^ -minus) + minus;
        }
        return to;
    }

    /** Parses integers of up to sixteen digits. */
    static int longs(Slices slices, int from, int to, long[] into, int at) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        for (int row = from; row < to; row++) {
            int minus = minus(bytes[starts[row]]);
            int count = lengths[row] - minus;
            int first = Math.max(0, count - Long.BYTES);
            long high = digits(Words.get(bytes, starts[row] + minus), first);
            long low = digits(Words.get(bytes, starts[row] + minus + first), count - first);
            if ((others(high) | others(low) | (count - 1) >>> 4) != 0) {
                return row;
            }
            into[at + row] = ((value(high) * 100_000_000 + value(low)) ^ -minus) + minus;
        }
        return to;
    }

    /**
     * Parses doubles of up to eight bytes after the sign that end in a digit, by shifting the integer part over the
     * point.
     */
    static int doublesOfWords(Slices slices, int to, long[] into, int at) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        for (int row = 0; row < to; row++) {
            int minus = minus(bytes[starts[row]]);
            int count = lengths[row] - minus;
            long digits = (Words.get(bytes, starts[row] + minus) ^ ZEROS) << (-Byte.SIZE * count);
            long point = others(digits);
            int points = Long.bitCount(point);
            long noPoint = (digits ^ (('.' ^ '0') * Words.ONES)) & ((point >>> 7) * 0xFF);
            if (noPoint != 0 || points > 1 || point < 0 || count < 1 || count > Long.BYTES) {
                return row;
            }
            digits ^= (digits ^ (digits << Byte.SIZE)) & (2 * point - points);
            into[at + row] = Double.doubleToRawLongBits(
                    (int) value(digits) / DIVISORS[((Long.numberOfLeadingZeros(point) >>> 2) & 14) + minus]);
        }
        return to;
    }

    /** Parses doubles of one to seven integer and up to eight fraction digits, which together are exact. */
    static int doubles(Slices slices, int from, int to, long[] into, int at) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        for (int row = from; row < to; row++) {
            int minus = minus(bytes[starts[row]]);
            int start = starts[row] + minus;
            int length = lengths[row] - minus;
            long word = Words.get(bytes, start);
            int before = Math.min(length, Long.numberOfTrailingZeros(others(word ^ ZEROS)) >>> 3);
            int behind = Math.max(0, length - before - 1);
            if (before < 1 || before > 7 || behind > 8) {
                return row;
            }
            long below = digits(Words.get(bytes, start + before + 1), behind);
            if ((others(below) | ((bytes[start + before] ^ '.') & (before - length) >> 31)) != 0) {
                return row;
            }
            into[at + row] = Double.doubleToRawLongBits(
                    (value(digits(word, before)) * TENS[behind] + value(below)) / DIVISORS[2 * behind + minus]);
        }
        return to;
    }

    /** Validates numbers of up to eight bytes after the sign that start with a digit. */
    static int check(Slices slices, int from, int to, boolean mayHavePoint) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        long allowed = mayHavePoint ? -1L << Byte.SIZE : 0;
        for (int row = from; row < to; row++) {
            int minus = minus(bytes[starts[row]]);
            int count = lengths[row] - minus;
            long word = Words.get(bytes, starts[row] + minus);
            long points = Words.zeros(word ^ '.' * Words.ONES) & allowed;
            long wrong = (others(word ^ ZEROS) & ~Long.lowestOneBit(points)) << (-Byte.SIZE * count);
            if ((wrong | (count - 1) >>> 3) != 0) {
                return row;
            }
        }
        return to;
    }
}
