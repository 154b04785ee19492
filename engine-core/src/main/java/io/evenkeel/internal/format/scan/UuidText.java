package io.evenkeel.internal.format.scan;

import java.util.HexFormat;

/** Parses UUIDs from bytes to words. Stateless. */
final class UuidText {
    private static final int UUID_LENGTH = 36;

    private UuidText() {}

    /** Works like {@link WordParser#parse}. */
    static boolean parse(byte[] bytes, int start, int length, long[] high, long[] low, int position) {
        if (length != UUID_LENGTH
                || bytes[start + 8] != '-'
                || bytes[start + 13] != '-'
                || bytes[start + 18] != '-'
                || bytes[start + 23] != '-') {
            return false;
        }
        long first = hex(bytes, start, 8);
        long second = hex(bytes, start + 9, 4);
        long third = hex(bytes, start + 14, 4);
        long fourth = hex(bytes, start + 19, 4);
        long fifth = hex(bytes, start + 24, 12);
        high[position] = first << 32 | second << 16 | third;
        low[position] = fourth << 48 | fifth;
        return (first | second | third | fourth | fifth) >= 0;
    }

    /** Returns the value of up to 12 hexadecimal digits, or a negative number. */
    private static long hex(byte[] bytes, int start, int count) {
        long number = 0;
        for (int at = start; at < start + count; at++) {
            number = number << 4 | (HexFormat.isHexDigit(bytes[at] & 0xFF) ? HexFormat.fromHexDigit(bytes[at]) : -1);
        }
        return number;
    }
}
