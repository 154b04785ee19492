package io.evenkeel.internal.skew.diagnosis.log;

import io.evenkeel.internal.error.Credentials;
import java.nio.charset.StandardCharsets;

/**
 * Iterates over one JSON value in a buffer. Values that the caller does not read are skipped, and a value of an
 * unexpected type counts as absent. Confined to one thread.
 *
 * <p>This is used instead of Jackson because most of an event log is skipped, which needs only a scan for strings and
 * brackets. On Spark event logs, Jackson's streaming parser takes 1.3 to 1.9 times the CPU time in a warm JVM, and about
 * 4 times for the first 100 MB in a new JVM, which is how {@code diagnose} runs.
 *
 * <pre>
 * if (cursor.enterObject()) { while (cursor.nextField()) { switch (cursor.name()) { case "x" -> x = cursor.number(…); … } } }
 * </pre>
 */
final class JsonCursor {

    /** Larger numbers are corrupt: sizes end at a pebibyte, times in the year 36,000. */
    private static final long MAX_NUMBER = 1L << 50;

    private static final int MAX_DIGITS = 18;
    private static final int MAX_NESTING = 1_000;

    private final FieldNames names;
    private final byte[] buffer;
    private final int end;
    private int place;
    private int depth;
    private String name = "";
    private boolean damaged;
    /** Whether the value at the current position was neither entered nor skipped. */
    private boolean pending = true;

    /**
     * Creates a cursor at the value that starts in the buffer.
     *
     * @throws DamagedJson if there is none; all methods throw it if the value is truncated or is not JSON
     */
    JsonCursor(byte[] buffer, int start, int length, FieldNames names) {
        this.names = names;
        this.buffer = buffer;
        this.end = start + length;
        this.place = start;
        toNext();
    }

    /** Returns whether a number was out of its range. */
    boolean damaged() {
        return damaged;
    }

    boolean enterObject() {
        return enter('{');
    }

    boolean enterArray() {
        return enter('[');
    }

    private boolean enter(char bracket) {
        if (!pending || buffer[place] != bracket) {
            return false;
        }
        if (++depth > MAX_NESTING) {
            throw new DamagedJson("nested too deeply");
        }
        place++;
        pending = false;
        return true;
    }

    /** Moves to the value of the next field of the object entered last; false at its end. */
    boolean nextField() {
        if (!toNextIn('}')) {
            return false;
        }
        if (buffer[place] != '"') {
            throw new DamagedJson("no name");
        }
        int from = place + 1;
        boolean escaped = skipString();
        name = escaped ? decoded(from, place - 1) : names.name(buffer, from, place - 1);
        toNext();
        if (buffer[place++] != ':') {
            throw new DamagedJson("no colon");
        }
        toNext();
        pending = true;
        return true;
    }

    /** Moves to the next element of the array entered last; false at its end. */
    boolean nextElement() {
        if (!toNextIn(']')) {
            return false;
        }
        pending = true;
        return true;
    }

    /** Leaves the object entered last without reading its other fields. */
    void leaveObject() {
        skipPending();
        skipTo(1);
        depth--;
    }

    /**
     * Skips the current value and a comma; returns false, positioned after the bracket, if the object or array ends.
     */
    private boolean toNextIn(char bracket) {
        boolean first = !pending && isOpening(buffer[place - 1]);
        skipPending();
        toNext();
        if (buffer[place] == bracket) {
            place++;
            depth--;
            return false;
        }
        if (!first) {
            if (buffer[place++] != ',') {
                throw new DamagedJson("no comma");
            }
            toNext();
        }
        return true;
    }

    private static boolean isOpening(byte bracket) {
        return bracket == '{' || bracket == '[';
    }

    /** Name of the current field. */
    String name() {
        return name;
    }

    /** Returns a non-negative integer, which may be written as a string; 0 for any other value. */
    long number() {
        return number(0);
    }

    long number(long absent) {
        boolean quoted = buffer[place] == '"';
        int from = quoted ? place + 1 : place;
        boolean negative = from < end && buffer[from] == '-';
        int at = negative ? from + 1 : from;
        int digits = at;
        long value = 0;
        while (at < end && buffer[at] >= '0' && buffer[at] <= '9') {
            value = value * 10 + (buffer[at++] - '0');
        }
        boolean whole = at > digits && at < end && (quoted ? buffer[at] == '"' : isBehindNumber(buffer[at]));
        if (!whole) {
            return absent;
        }
        if (at - digits > MAX_DIGITS) {
            damaged |= !quoted;
            return absent;
        }
        if (negative || value > MAX_NUMBER) {
            // Spark writes -1 for "none"; anything else below zero is corrupt.
            damaged |= !negative || value != 1;
            return absent;
        }
        return value;
    }

    private static boolean isBehindNumber(byte next) {
        return next == ',' || next == '}' || next == ']' || next <= ' ';
    }

    /** Returns a number that fits an int. */
    int count(int absent) {
        long value = number(absent);
        if (value > Integer.MAX_VALUE) {
            damaged = true;
            return absent;
        }
        return (int) value;
    }

    boolean flag() {
        return buffer[place] == 't';
    }

    /** Returns a string, redacted and truncated; empty for any other value. */
    String text(int maxLength) {
        if (!pending || buffer[place] != '"') {
            return "";
        }
        int from = place + 1;
        boolean escaped = skipString();
        pending = false;
        String text =
                escaped ? decoded(from, place - 1) : new String(buffer, from, place - 1 - from, StandardCharsets.UTF_8);
        text = Credentials.redact(text);
        return text.length() <= maxLength ? text : text.substring(0, maxLength);
    }

    /** Reads to the end of the value that the cursor was created for, to detect corruption in its rest. */
    void finish() {
        skipPending();
        if (depth > 0) {
            skipTo(depth);
        }
        while (place < end) {
            if (buffer[place++] > ' ') {
                throw new DamagedJson("data after the value");
            }
        }
    }

    private void toNext() {
        while (place < end && buffer[place] <= ' ' && buffer[place] >= 0) {
            place++;
        }
        if (place >= end) {
            throw new DamagedJson("cut");
        }
    }

    private void skipPending() {
        if (!pending) {
            return;
        }
        pending = false;
        byte first = buffer[place];
        if (first == '"') {
            skipString();
        } else if (isOpening(first)) {
            place++;
            skipTo(1);
        } else {
            skipWord();
        }
    }

    /** Skips a number, true, false or null. */
    private void skipWord() {
        int from = place;
        while (place < end && isWordPart(buffer[place])) {
            place++;
        }
        if (place == from) {
            throw new DamagedJson("no value");
        }
    }

    private static boolean isWordPart(byte letter) {
        return (letter >= '0' && letter <= '9')
                || (letter >= 'a' && letter <= 'z')
                || letter == '-'
                || letter == '.'
                || letter == '+'
                || letter == 'E';
    }

    /** Skips past the bracket that closes {@code levels} levels. */
    private void skipTo(int levels) {
        int open = levels;
        while (place < end) {
            byte next = buffer[place];
            if (next == '"') {
                skipString();
                continue;
            }
            place++;
            if (next == '{' || next == '[') {
                open++;
            } else if ((next == '}' || next == ']') && --open == 0) {
                return;
            }
        }
        throw new DamagedJson("cut");
    }

    /** Skips past a string; returns true if it has escapes. */
    private boolean skipString() {
        byte[] bytes = buffer;
        int at = place + 1;
        int last = end;
        boolean escaped = false;
        while (at < last) {
            byte next = bytes[at++];
            if (next == '"') {
                place = at;
                return escaped;
            }
            if (next == '\\') {
                escaped = true;
                at++;
            } else if (next >= 0 && next < ' ') {
                throw new DamagedJson("a control character in a string");
            }
        }
        throw new DamagedJson("cut");
    }

    private String decoded(int from, int to) {
        StringBuilder text = new StringBuilder(to - from);
        int at = from;
        while (at < to) {
            int plain = at;
            while (at < to && buffer[at] != '\\') {
                at++;
            }
            text.append(new String(buffer, plain, at - plain, StandardCharsets.UTF_8));
            if (at < to) {
                at = decodeEscape(at + 1, to, text);
            }
        }
        return text.toString();
    }

    private int decodeEscape(int at, int to, StringBuilder text) {
        switch (buffer[at]) {
            case 'n' -> text.append('\n');
            case 't' -> text.append('\t');
            case 'r' -> text.append('\r');
            case 'b' -> text.append('\b');
            case 'f' -> text.append('\f');
            case '"', '\\', '/' -> text.append((char) buffer[at]);
            case 'u' -> {
                if (at + 4 >= to + 1) {
                    throw new DamagedJson("a truncated escape");
                }
                int code = 0;
                for (int i = 1; i <= 4; i++) {
                    int digit = Character.digit(buffer[at + i], 16);
                    if (digit < 0) {
                        throw new DamagedJson("a corrupt escape");
                    }
                    code = code << 4 | digit;
                }
                text.append((char) code);
                return at + 5;
            }
            default -> throw new DamagedJson("an unknown escape");
        }
        return at + 1;
    }
}
