package io.evenkeel.internal.format.csv;

import java.util.Arrays;

/** Unescapes fields: removes escape characters and undoubles quotes. Stateless. */
final class CsvEscapes {

    /** The escape letters that databases write in tab-separated files, and their meanings. */
    private static final String LETTERS = "tnrbfv0";

    private static final String MEANT = "\t\n\r\b\f\u000B\0";

    private CsvEscapes() {}

    /**
     * Returns the field's unescaped bytes. An escape character before a character without special meaning is literal.
     *
     * @param isQuoted whether the field was quoted, so that a doubled quote is one quote
     */
    static byte[] remove(byte[] bytes, int start, int length, boolean isQuoted, CsvMarks marks) {
        byte[] plain = new byte[length];
        int filled = 0;
        int end = start + length;
        for (int i = start; i < end; i++) {
            byte value = bytes[i];
            if (marks.escape() != CsvMarks.NONE && value == marks.escape() && i + 1 < end) {
                byte escaped = bytes[++i];
                int letter = !isQuoted && marks.separator() == '\t' ? LETTERS.indexOf(escaped) : -1;
                if (letter >= 0) {
                    plain[filled++] = (byte) MEANT.charAt(letter);
                    continue;
                }
                if (!isMark(escaped, marks)) {
                    plain[filled++] = value;
                }
                value = escaped;
            } else if (isQuoted && value == marks.quote()) {
                i++;
            }
            plain[filled++] = value;
        }
        return Arrays.copyOf(plain, filled);
    }

    private static boolean isMark(byte value, CsvMarks marks) {
        return value == marks.quote()
                || value == marks.escape()
                || value == marks.separator()
                || value == '\n'
                || value == '\r';
    }
}
