package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.compression.ByteFeed;
import java.io.EOFException;
import java.io.IOException;

/**
 * The objects of a JSON document in UTF-8, one on each line: those of a list, or some that follow each other, over
 * however many lines. Other values become lines too, for the parser to reject. Confined to the task's thread.
 */
final class ObjectFeed implements ByteFeed {

    private static final int BUFFER_BYTES = 1 << 16;

    private final ByteFeed bytes;
    private final byte[] source = new byte[BUFFER_BYTES];

    /** The lines not yet returned. */
    private byte[] lines = new byte[0];

    private int next;
    private int limit;

    /** The nesting depth of the next byte within its row. */
    private int depth;

    /** The number of open lists around the rows. */
    private int openLists;

    private boolean isInString;
    private boolean isEscaped;

    /** Whether a line was begun. */
    private boolean isInLine;

    /** Whether a line break of the document was replaced in the open row, and whether more of the row followed it. */
    private boolean hasLineBreak;

    private boolean spansLines;

    /** Takes ownership of the bytes and closes them. */
    ObjectFeed(ByteFeed bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (next == limit) {
            int read = bytes.read(source, 0, source.length);
            if (read < 0 && (openLists > 0 || isRowOpenOverLines()) && isInLine) {
                // The incomplete row is reported first.
                next = 0;
                limit = 0;
                endLine();
                continue;
            }
            if (read < 0) {
                if (openLists > 0) {
                    throw new EOFException("the JSON list is not closed, so the file is probably truncated");
                }
                if (isRowOpenOverLines()) {
                    throw new EOFException("a JSON object is not closed, and includes all the lines that follow it");
                }
                return -1;
            }
            next = 0;
            limit = 0;
            lines = lines.length < 2 * read ? new byte[2 * read] : lines;
            for (int i = 0; i < read; i++) {
                take(source[i]);
            }
        }
        int given = Math.min(length, limit - next);
        System.arraycopy(lines, next, target, offset, given);
        next += given;
        return given;
    }

    /** Such a row must not be skipped as one bad row, because it may contain any number of good ones. */
    private boolean isRowOpenOverLines() {
        return depth > 0 && spansLines;
    }

    private void take(byte value) {
        if (isInString) {
            isInString = isEscaped || value != '"';
            isEscaped = !isEscaped && value == '\\';
            put(value);
        } else if (depth == 0 && (isBlank(value) || value == ',' || value == '[' || value == ']')) {
            openLists = Math.max(0, openLists + (value == '[' ? 1 : value == ']' ? -1 : 0));
            endLine();
        } else {
            spansLines = depth > 0 && (spansLines || (hasLineBreak && !isBlank(value)));
            hasLineBreak = depth > 0 && (hasLineBreak || value == '\n' || value == '\r');
            isInString = value == '"';
            depth += value == '{' || value == '[' ? 1 : 0;
            depth -= depth > 0 && (value == '}' || value == ']') ? 1 : 0;
            put(isBlank(value) ? (byte) ' ' : value);
            if (depth == 0 && value == '}') {
                endLine();
            }
        }
    }

    private void put(byte value) {
        lines[limit++] = value;
        isInLine = true;
    }

    private void endLine() {
        if (isInLine) {
            lines[limit++] = '\n';
            isInLine = false;
        }
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }

    /** Returns whether the first UTF-8 bytes of a file are those of a JSON document rather than JSON Lines. */
    static boolean isDocument(byte[] head) {
        int at = firstOfText(head, 0);
        if (at == head.length) {
            return false;
        }
        int behind = firstOfText(head, at + 1);
        boolean isList = head[at] == '[' && behind < head.length && (head[behind] == '{' || head[behind] == ']');
        return isList || (head[at] == '{' && goesOn(head, at));
    }

    /**
     * Returns whether the first line has several complete objects, or ends where an object or list continues in the
     * next one, or after a comma between objects. A truncated line, with another object below it, does not.
     */
    private static boolean goesOn(byte[] head, int from) {
        int open = 0;
        byte last = 0;
        boolean isText = false;
        boolean hasSeveral = false;
        for (int i = from; i < head.length; i++) {
            byte value = head[i];
            if (value == '\n' || value == '\r') {
                if (hasSeveral && open == 0 && !isText) {
                    return true;
                }
                int next = firstOfText(head, i);
                boolean isObject = next < head.length && head[next] == '{';
                boolean mayGoOn = open == 0 ? last == ',' && isObject : !isObject || last == '[';
                return !isText && next < head.length && mayGoOn;
            }
            if (isText) {
                i += value == '\\' ? 1 : 0;
                isText = value != '"';
            } else if (value == '{' && open == 0 && (last == '}' || last == ',')) {
                hasSeveral = true;
                open++;
            } else if (value == '{' || value == '[') {
                open++;
            } else if (value == '}' || value == ']') {
                open--;
            } else {
                isText = value == '"';
            }
            last = isBlank(value) ? last : value;
        }
        return hasSeveral;
    }

    private static int firstOfText(byte[] head, int from) {
        int at = from;
        while (at < head.length && isBlank(head[at])) {
            at++;
        }
        return at;
    }

    private static boolean isBlank(byte value) {
        return value == ' ' || value == '\n' || value == '\r' || value == '\t';
    }
}
