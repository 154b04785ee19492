package io.evenkeel.internal.vector;

import static io.evenkeel.internal.vector.Words.HIGH_BITS;
import static io.evenkeel.internal.vector.Words.ONES;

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
