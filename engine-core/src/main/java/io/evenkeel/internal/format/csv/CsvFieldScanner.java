package io.evenkeel.internal.format.csv;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds where each field of the current row ends, by its quotes and escapes, and records it. Confined to the parser's thread. */
final class CsvFieldScanner {

    private static final int END = CsvBuffer.END;

    private final CsvBuffer input;
    private final CsvFields fields;
    private final byte separator;

    /** {@link #END} if there is none; the same holds for the escape character. */
    private final int quote;

    private final int escape;
    private final boolean escapesPlain;
    private final byte lineByte;

    private @Nullable String problem;
    private boolean isQuoted;
    private int lineBreaks;

    /** @param lineByte the byte that is counted as a line break */
    CsvFieldScanner(CsvBuffer input, CsvFields fields, CsvMarks marks, byte lineByte) {
        this.input = input;
        this.fields = fields;
        this.separator = (byte) marks.separator();
        this.quote = marks.quote() == CsvMarks.NONE ? END : marks.quote();
        this.escape = marks.escape() == CsvMarks.NONE ? END : marks.escape();
        this.escapesPlain = marks.escapesPlain();
        this.lineByte = lineByte;
    }

    void startRow() {
        fields.clear();
        problem = null;
        lineBreaks = 0;
    }

    /** Records the field that starts at an index of the row; returns the index of its separator or line end. */
    int field(int at) throws IOException {
        int first = input.byteAt(at);
        return first == quote && first != END ? quotedField(at) : plainField(at, at, CsvFields.PLAIN);
    }

    /** Returns what is wrong with the quotes of the row, or null. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Returns whether the scan is inside quotes. */
    boolean isQuoted() {
        return isQuoted;
    }

    /** Returns the number of line breaks inside the fields of the row. */
    int lineBreaks() {
        return lineBreaks;
    }

    /** Scans an unquoted field from {@code at}; returns the index of its separator or line end. */
    private int plainField(int start, int at, byte kind) throws IOException {
        if (escapesPlain) {
            return plainFieldWithEscapes(start, at);
        }
        int i = input.start() + at;
        while (true) {
            i = endOfPlain(i);
            int reached = i - input.start();
            if (i < input.limit()) {
                fields.add(start, reached - start, kind);
                return reached;
            }
            if (!input.fill(reached)) {
                fields.add(start, reached - start, kind);
                return reached;
            }
            i = input.start() + reached;
        }
    }

    /** Returns the buffer index of the next separator or line end, or the buffer's limit. */
    private int endOfPlain(int from) {
        byte[] read = input.bytes();
        int end = input.limit();
        byte between = separator;
        int i = from;
        while (i < end) {
            byte value = read[i];
            if (value == between || value == '\n' || value == '\r') {
                break;
            }
            i++;
        }
        return i;
    }

    private int plainFieldWithEscapes(int start, int from) throws IOException {
        byte kind = CsvFields.PLAIN;
        int at = from;
        int value = input.byteAt(at);
        while (value != END && value != separator && value != '\n' && value != '\r') {
            if (value == escape) {
                kind = CsvFields.ESCAPED_PLAIN;
                at++;
                lineBreaks += input.byteAt(at) == lineByte ? 1 : 0;
            }
            at += input.byteAt(at) == END ? 0 : 1;
            value = input.byteAt(at);
        }
        fields.add(start, at - start, kind);
        return at;
    }

    /** Scans a field whose quote is at {@code start}; returns the index of its separator or line end. */
    private int quotedField(int start) throws IOException {
        byte kind = CsvFields.QUOTED;
        isQuoted = true;
        int i = input.start() + start + 1;
        while (true) {
            i = endOfQuoted(i);
            int at = i - input.start();
            if (at + input.start() == input.limit() && !input.fill(at)) {
                isQuoted = false;
                problem = CsvProblems.NOT_CLOSED;
                fields.add(start, at - start, CsvFields.PLAIN);
                return at;
            }
            if (input.bytes()[input.start() + at] == escape) {
                kind = CsvFields.ESCAPED;
                int escaped = input.byteAt(at + 1);
                lineBreaks += escaped == lineByte ? 1 : 0;
                at += escaped == END ? 1 : 2;
            } else if (input.bytes()[input.start() + at] == quote) {
                int following = input.byteAt(at + 1);
                if (following != quote) {
                    return close(start, at, kind, following);
                }
                kind = kind == CsvFields.ESCAPED ? CsvFields.ESCAPED : CsvFields.DOUBLED;
                at += 2;
            }
            i = input.start() + at;
        }
    }

    /** Returns the buffer index of the next quote or escape character, or the buffer's limit. */
    private int endOfQuoted(int from) {
        byte[] read = input.bytes();
        int end = input.limit();
        int closing = quote;
        int escaping = escape;
        byte ending = lineByte;
        int lines = 0;
        int i = from;
        while (i < end) {
            byte value = read[i];
            if (value == closing || value == escaping) {
                break;
            }
            lines += value == ending ? 1 : 0;
            i++;
        }
        lineBreaks += lines;
        return i;
    }

    private int close(int start, int at, byte kind, int following) throws IOException {
        isQuoted = false;
        if (following == END || following == separator || following == '\n' || following == '\r') {
            fields.add(start + 1, at - start - 1, kind);
            return at + 1;
        }
        problem = escape == END && at > start + 1 && input.bytes()[input.start() + at - 1] == '\\'
                ? CsvProblems.TEXT_AFTER_ESCAPED_QUOTE
                : CsvProblems.TEXT_AFTER_QUOTE;
        return plainField(start, at + 1, CsvFields.PLAIN);
    }
}
