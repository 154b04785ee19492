package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds the chars of a {@link String} in the bytes that {@link Utf8Strings} encodes it as. Stateless. */
public final class Utf8Chars {

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGH_BITS = 0x8080808080808080L;

    private Utf8Chars() {}

    /** Returns the number of chars that start in a range. */
    public static int count(byte[] bytes, int start, int end) {
        int chars = 0;
        int at = start;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            chars += charsInWord((long) WORD.get(bytes, at));
        }
        for (; at < end; at++) {
            chars += charsAt(bytes[at]);
        }
        return chars;
    }

    /**
     * Returns the position in the array of the char with an index, or the end for the string's length. Returns -1 for
     * any other index, and for one within a surrogate pair.
     */
    public static int position(int index, byte[] bytes, int start, int end) {
        int at = start;
        int left = index;
        // At most one pair reaches beyond a word, so eight bytes start no more than nine chars.
        for (; left > Long.BYTES && at <= end - Long.BYTES; at += Long.BYTES) {
            left -= charsInWord((long) WORD.get(bytes, at));
        }
        for (; at < end && (left > 0 || isContinuation(bytes[at])); at++) {
            left -= charsAt(bytes[at]);
        }
        return left == 0 ? at : -1;
    }

    /** Returns the code point or the unpaired surrogate that starts at a position. */
    public static int codePointAt(byte[] bytes, int position) {
        int first = bytes[position];
        if (first >= 0) {
            return first;
        }
        int second = bytes[position + 1] & 0x3F;
        if (first < (byte) 0xE0) {
            return (first & 0x1F) << 6 | second;
        }
        int rest = second << 6 | (bytes[position + 2] & 0x3F);
        return first < (byte) 0xF0
                ? (first & 0x0F) << 12 | rest
                : (first & 0x07) << 18 | rest << 6 | (bytes[position + 3] & 0x3F);
    }

    /** Returns the number of bytes of the code point that starts with a byte. */
    public static int lengthAt(byte first) {
        return Math.max(1, Integer.numberOfLeadingZeros(~first << (Integer.SIZE - Byte.SIZE)));
    }

    /** Returns the position of the code point that ends before another position. */
    public static int previous(byte[] bytes, int position) {
        int at = position - 1;
        while (isContinuation(bytes[at])) {
            at--;
        }
        return at;
    }

    private static boolean isContinuation(byte value) {
        return value < (byte) 0xC0;
    }

    private static int charsAt(byte value) {
        return isContinuation(value) ? 0 : (value & 0xF0) == 0xF0 ? 2 : 1;
    }

    /** A byte 10xxxxxx continues a code point, and a byte 1111xxxx starts one that takes two chars. */
    private static int charsInWord(long word) {
        long continuations = word & ~(word << 1) & HIGH_BITS;
        long pairs = word & word << 1 & word << 2 & word << 3 & HIGH_BITS;
        return Long.BYTES - Long.bitCount(continuations) + Long.bitCount(pairs);
    }
}
