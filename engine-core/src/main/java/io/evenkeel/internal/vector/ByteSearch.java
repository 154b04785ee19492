package io.evenkeel.internal.vector;

import static io.evenkeel.internal.vector.Words.HIGH_BITS;
import static io.evenkeel.internal.vector.Words.ONES;

import java.util.Arrays;

/** Finds and counts bytes of a value, eight bytes at a step. Stateless. */
public final class ByteSearch {

    private ByteSearch() {}

    /** Returns the index of the first occurrence of a non-negative byte in {@code [from, end)}, or -1. */
    public static int find(byte value, byte[] bytes, int from, int end) {
        long values = value * ONES;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long zeroWhereFound = Words.get(bytes, at) ^ values;
            long found = (zeroWhereFound - ONES) & ~zeroWhereFound & HIGH_BITS;
            if (found != 0) {
                // Below the lowest set bit the test has no false hits.
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
        for (; at < end; at++) {
            if (bytes[at] == value) {
                return at;
            }
        }
        return -1;
    }

    /**
     * Returns the index of the first occurrence of one or more bytes within {@code [from, end)}, or -1. It compares them only where
     * their first, middle and last byte match.
     */
    public static int find(byte[] wanted, byte[] bytes, int from, int end) {
        int last = wanted.length - 1;
        int middle = last / 2;
        long firsts = Byte.toUnsignedLong(wanted[0]) * ONES;
        long middles = Byte.toUnsignedLong(wanted[middle]) * ONES;
        long lasts = Byte.toUnsignedLong(wanted[last]) * ONES;
        int at = from;
        for (; at <= end - last - Long.BYTES; at += Long.BYTES) {
            long differences = (Words.get(bytes, at) ^ firsts)
                    | (Words.get(bytes, at + middle) ^ middles)
                    | (Words.get(bytes, at + last) ^ lasts);
            if (((differences - ONES) & ~differences & HIGH_BITS) != 0) {
                int found = findAmong(Words.zeros(differences), wanted, bytes, at);
                if (found >= 0) {
                    return found;
                }
            }
        }
        for (; at < end - last; at++) {
            if (Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
                return at;
            }
        }
        return -1;
    }

    /** Tries the positions from {@code at} on whose byte has a bit in {@code candidates}. */
    private static int findAmong(long candidates, byte[] wanted, byte[] bytes, int at) {
        for (long left = candidates; left != 0; left &= left - 1) {
            int start = at + (Long.numberOfTrailingZeros(left) >>> 3);
            if (Arrays.equals(bytes, start, start + wanted.length, wanted, 0, wanted.length)) {
                return start;
            }
        }
        return -1;
    }

    /** Works like {@link #find}, but skips a number of occurrences. */
    public static int findAfter(int skipped, byte value, byte[] bytes, int from, int end) {
        long values = value * ONES;
        int left = skipped;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long found = Words.zeros(Words.get(bytes, at) ^ values);
            if (Long.bitCount(found) > left) {
                for (; left > 0; left--) {
                    found &= found - 1;
                }
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
            left -= Long.bitCount(found);
        }
        for (; at < end; at++) {
            if (bytes[at] == value && left-- == 0) {
                return at;
            }
        }
        return -1;
    }

    /** Returns the number of occurrences of a non-negative byte in {@code [from, end)}. */
    public static int count(byte value, byte[] bytes, int from, int end) {
        long values = value * ONES;
        int count = 0;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            count += Long.bitCount(Words.zeros(Words.get(bytes, at) ^ values));
        }
        for (; at < end; at++) {
            count += bytes[at] == value ? 1 : 0;
        }
        return count;
    }

    /** Returns the index of the first occurrence of either byte, like {@link #find}. */
    public static int findEither(byte value, byte other, byte[] bytes, int from, int end) {
        long values = value * ONES;
        long others = other * ONES;
        int at = from;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = Words.get(bytes, at);
            long zeroForValue = word ^ values;
            long zeroForOther = word ^ others;
            long foundValue = (zeroForValue - ONES) & ~zeroForValue;
            long foundOther = (zeroForOther - ONES) & ~zeroForOther;
            long found = (foundValue | foundOther) & HIGH_BITS;
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
        for (; at < end; at++) {
            if (bytes[at] == value || bytes[at] == other) {
                return at;
            }
        }
        return -1;
    }
}
