package io.evenkeel.internal.format.csv;

import java.io.Serializable;
import java.nio.charset.StandardCharsets;

/**
 * Recognizes the header where files were concatenated. The copy may have a byte order mark and another line ending. A row with
 * other quotes is data, which is how the writer marks a row that equals the column names. Immutable.
 *
 * @param text the bytes of the header without its line ending, one per character; empty if no row counts as a copy
 */
record HeaderLine(String text) implements Serializable {

    static final HeaderLine NONE = new HeaderLine("");

    private static final byte MARK_START = (byte) 0xEF;
    private static final int MARK_LENGTH = 3;
    private static final int MAX_ENDING_LENGTH = 2;

    /** Returns the header that a range of bytes holds. */
    static HeaderLine of(byte[] bytes, int start, int end) {
        int from = afterMark(bytes, start, end);
        return new HeaderLine(
                new String(bytes, from, beforeEnding(bytes, from, end) - from, StandardCharsets.ISO_8859_1));
    }

    /** Returns the number of rows before the first copy. */
    int rowsBefore(PlainRows rows) {
        int count = rows.count();
        if (text.isEmpty()) {
            return count;
        }
        byte[] bytes = rows.bytes();
        byte first = (byte) text.charAt(0);
        for (int row = 0; row < count; row++) {
            int start = rows.start(row);
            if (mayStartCopy(bytes[start], first) && matches(bytes, start, rows.start(row + 1))) {
                return row;
            }
        }
        return count;
    }

    /** Returns whether a row, with its line ending, is a copy. This runs for every row, so the first byte is tested first. */
    boolean matches(byte[] bytes, int start, int end) {
        if (text.isEmpty() || start >= end || !mayStartCopy(bytes[start], (byte) text.charAt(0))) {
            return false;
        }
        int from = afterMark(bytes, start, end);
        if (end - from < text.length() || end - from > text.length() + MAX_ENDING_LENGTH) {
            return false;
        }
        for (int i = 1; i < text.length(); i++) {
            if (bytes[from + i] != (byte) text.charAt(i)) {
                return false;
            }
        }
        return bytes[from] == (byte) text.charAt(0) && beforeEnding(bytes, from, end) == from + text.length();
    }

    private static boolean mayStartCopy(byte firstOfRow, byte firstOfHeader) {
        return firstOfRow == firstOfHeader || firstOfRow == MARK_START;
    }

    private static int afterMark(byte[] bytes, int start, int end) {
        boolean hasMark = end - start >= MARK_LENGTH
                && bytes[start] == MARK_START
                && bytes[start + 1] == (byte) 0xBB
                && bytes[start + 2] == (byte) 0xBF;
        return hasMark ? start + MARK_LENGTH : start;
    }

    private static int beforeEnding(byte[] bytes, int start, int end) {
        int at = end;
        while (at > start && (bytes[at - 1] == '\n' || bytes[at - 1] == '\r')) {
            at--;
        }
        return at;
    }
}
