package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Strings as vectors hold them: UTF-8 without a length prefix. An unpaired surrogate takes the three bytes that its
 * code point would have (WTF-8), so every string has exactly one encoding, and {@link #isValid} checks whether a file
 * may hold it. The row encoding of {@link StringCodec} differs, because stored files contain it. Stateless.
 */
public final class Utf8Strings {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final StringCodec CODEC = new StringCodec();

    /** Begins a surrogate. From there on, UTF-8 and UTF-16 order characters differently. */
    private static final int FIRST_REORDERED_BYTE = 0xED;

    /** A character takes at most this many bytes, and the two of a surrogate pair take four. */
    private static final int MAX_CHAR_BYTES = 3;

    /** Room for the longest encoding is reserved for this many characters at a time. */
    private static final int CHARS_AT_A_TIME = 1 << 10;

    private Utf8Strings() {}

    /** Returns whether a codec is that of strings. */
    public static boolean isOf(Codec<?> codec) {
        return codec instanceof StringCodec;
    }

    /** Returns whether all bytes of a range are ASCII. */
    public static boolean isAscii(byte[] bytes, int start, int end) {
        if (end - start < 2 * Long.BYTES && start <= bytes.length - 2 * Long.BYTES) {
            // The length of short strings is unpredictable, so nothing branches on it.
            int first = Long.numberOfTrailingZeros((long) WORD.get(bytes, start) & HIGH_BITS);
            int second = Long.numberOfTrailingZeros((long) WORD.get(bytes, start + Long.BYTES) & HIGH_BITS);
            return first + (second & -(first >>> 6)) >= Byte.SIZE * (end - start);
        }
        long all = 0;
        int at = start;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            all |= (long) WORD.get(bytes, at);
        }
        if (at <= bytes.length - Long.BYTES) {
            all |= (long) WORD.get(bytes, at) & ~(-1L << (Byte.SIZE * (end - at)));
        } else {
            for (; at < end; at++) {
                all |= bytes[at];
            }
        }
        return (all & HIGH_BITS) == 0;
    }

    /** Returns whether a range is valid UTF-8, which excludes unpaired surrogates. */
    public static boolean isValid(byte[] bytes, int start, int end) {
        int state = Utf8Automaton.START;
        int at = start;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = (long) WORD.get(bytes, at);
            if ((word & HIGH_BITS) != 0 || state != Utf8Automaton.START) {
                state = Utf8Automaton.afterWord(state, word);
            }
        }
        if (at <= bytes.length - Long.BYTES) { // the zeros after the end are valid only between characters
            state = Utf8Automaton.afterWord(state, (long) WORD.get(bytes, at) & ~(-1L << (Byte.SIZE * (end - at))));
        } else {
            for (; at < end; at++) {
                state = Utf8Automaton.afterByte(state, bytes[at]);
            }
        }
        return state == Utf8Automaton.START;
    }

    /** Returns whether the adjacent strings that start at {@code offsets[from..to)} are each valid UTF-8. */
    public static boolean areValid(byte[] bytes, int[] offsets, int from, int to) {
        for (int i = from; i < to && offsets[i] < offsets[to]; i++) {
            if (bytes[offsets[i]] < (byte) 0xC0) {
                return false; // it starts within a character
            }
        }
        return isValid(bytes, offsets[from], offsets[to]);
    }

    /** Returns the offset of the first byte that starts no valid sequence, or the end. */
    public static int skipValid(byte[] bytes, int start, int end) {
        int at = start;
        while (at < end) {
            boolean isAsciiWord = at <= end - Long.BYTES && ((long) WORD.get(bytes, at) & HIGH_BITS) == 0;
            int length = isAsciiWord ? Long.BYTES : sequenceLength(bytes, at, end);
            if (length == 0) {
                return at;
            }
            at += length;
        }
        return end;
    }

    /** Returns the length of the valid sequence at an offset, or 0 if there is none. */
    public static int sequenceLength(byte[] bytes, int at, int end) {
        int length = lengthOf(bytes[at] & 0xFF);
        int state = Utf8Automaton.START;
        for (int i = at; i < Math.min(end, at + length); i++) {
            state = Utf8Automaton.afterByte(state, bytes[i]);
        }
        return state == Utf8Automaton.START ? length : 0;
    }

    private static int lengthOf(int firstByte) {
        return firstByte < 0x80 ? 1 : firstByte < 0xE0 ? 2 : firstByte < 0xF0 ? 3 : 4;
    }

    /** Appends the bytes of a string. */
    public static void encode(String value, ByteWriter out) {
        int start = out.skip(value.length());
        if (!copyAtOnce(value, out.array(), start)) {
            out.truncate(start);
            encodeCodePoints(value, out);
        }
    }

    /**
     * Copies a string into an array with room for one byte per character and eight more, which it may overwrite. Returns
     * false unless the string is ASCII.
     */
    public static boolean copyAscii(String value, byte[] target, int start) {
        int length = value.length();
        if (length == 0 || length > 2 * Long.BYTES) {
            return copyAtOnce(value, target, start);
        }
        return copyWord(value, 0, target, start)
                && (length <= Long.BYTES || copyWord(value, Long.BYTES, target, start));
    }

    /** Copies eight characters, repeating the last one. Unlike an array copy, it does not branch on the length. */
    private static boolean copyWord(String value, int from, byte[] target, int start) {
        int last = value.length() - 1;
        long word = 0;
        int all = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            char next = value.charAt(Math.min(from + i, last));
            word |= (long) next << (Byte.SIZE * i);
            all |= next;
        }
        WORD.set(target, start + from, word);
        return all < 0x80;
    }

    @SuppressWarnings("deprecation") // the only way to copy one-byte characters into an array at once
    private static boolean copyAtOnce(String value, byte[] target, int start) {
        if (StringCodec.isWide(value)) {
            return false;
        }
        value.getBytes(0, value.length(), target, start);
        return isAscii(target, start, start + value.length());
    }

    /** Appends the bytes of a string that is not expected to be ASCII. */
    public static void encodeCodePoints(String value, ByteWriter out) {
        for (int from = 0, to; from < value.length(); from = to) {
            to = from + Math.min(value.length() - from, CHARS_AT_A_TIME);
            to += to < value.length() && Character.isSurrogatePair(value.charAt(to - 1), value.charAt(to)) ? 1 : 0;
            int start = out.skip(MAX_CHAR_BYTES * (to - from));
            out.truncate(encode(value, from, to, out.array(), start));
        }
    }

    /** Returns the offset after the bytes. Letters of one and two bytes mix unpredictably, so they share a branch. */
    private static int encode(String value, int from, int to, byte[] target, int start) {
        int at = start;
        for (int i = from; i < to; i++) {
            char next = value.charAt(i);
            if (next < 0x800) {
                int isTwoBytes = (0x7F - next) >> (Integer.SIZE - 1);
                target[at] = (byte) (next ^ ((next ^ (0xC0 | next >> 6)) & isTwoBytes));
                target[at + 1] = (byte) (0x80 | (next & 0x3F));
                at += 1 - isTwoBytes;
            } else if (!Character.isLowSurrogate(next) || i == 0 || !Character.isHighSurrogate(value.charAt(i - 1))) {
                at = encodeLong(value.codePointAt(i), target, at);
            }
        }
        return at;
    }

    private static int encodeLong(int point, byte[] target, int start) {
        int at = start;
        int following = point < 0x10000 ? 2 : 3;
        target[at++] = (byte) ((0xFF80 >> following) | (point >> (6 * following)));
        for (int shift = 6 * (following - 1); shift >= 0; shift -= 6) {
            target[at++] = (byte) (0x80 | ((point >> shift) & 0x3F));
        }
        return at;
    }

    /** Returns the string that fills a range. */
    public static String decode(byte[] bytes, int start, int end) {
        return isAscii(bytes, start, end) ? decodeAscii(bytes, start, end) : decodeCodePoints(bytes, start, end);
    }

    /** Decodes a range that is known to be ASCII. */
    @SuppressWarnings("deprecation") // the bytes are the characters, and the JIT has an intrinsic for this constructor
    public static String decodeAscii(byte[] bytes, int start, int end) {
        return new String(bytes, 0, start, end - start);
    }

    /** Decodes a range that is not expected to be ASCII. */
    public static String decodeCodePoints(byte[] bytes, int start, int end) {
        char[] chars = new char[end - start];
        int count = 0;
        for (int at = start; at < end; ) {
            if (bytes[at] >= 0) {
                chars[count++] = (char) bytes[at++];
            } else {
                count += Character.toChars(Utf8Chars.codePointAt(bytes, at), chars, count);
                at += Utf8Chars.lengthAt(bytes[at]);
            }
        }
        return new String(chars, 0, count);
    }

    /** Compares the strings that fill two ranges. The result has the sign that {@link String#compareTo} gives. */
    public static int compare(byte[] left, int start, int end, byte[] right, int rightStart, int rightEnd) {
        int common = Arrays.mismatch(left, start, end, right, rightStart, rightEnd);
        if (common < 0 || start + common == end || rightStart + common == rightEnd) {
            return (end - start) - (rightEnd - rightStart);
        }
        int one = Byte.toUnsignedInt(left[start + common]);
        int other = Byte.toUnsignedInt(right[rightStart + common]);
        return Math.min(one, other) < FIRST_REORDERED_BYTE
                ? one - other
                : decode(left, start, end).compareTo(decode(right, rightStart, rightEnd));
    }

    /** Returns the {@link StructuralHash} of the string that fills a range. */
    public static long hash(byte[] bytes, int start, int end, boolean isAscii) {
        return isAscii
                ? StructuralHash.hashNarrowString(bytes, start, end - start)
                : StructuralHash.hashUtf8(bytes, start, end);
    }

    /** Appends the row encoding of the string that fills a range. */
    public static void toRow(byte[] bytes, int start, int end, ByteWriter out) {
        if (isAscii(bytes, start, end)) {
            out.writeVarLong((long) (end - start) << 1);
            out.writeBytes(bytes, start, end - start);
        } else {
            CODEC.write(decodeCodePoints(bytes, start, end), out);
        }
    }

    /** Reads the row encoding of a string, and appends the string's bytes. */
    public static void fromRow(ByteReader in, ByteWriter out) {
        long header = in.readVarLong();
        int length = StringCodec.byteLength(header);
        int start = in.skip(length);
        if ((header & 1) == 0 && isAscii(in.array(), start, start + length)) {
            out.writeBytes(in.array(), start, length);
        } else {
            encodeCodePoints(StringCodec.decode(header, in.array(), start), out);
        }
    }
}
