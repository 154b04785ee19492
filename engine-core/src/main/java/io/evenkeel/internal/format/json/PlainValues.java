package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.text.LinesAhead;
import io.evenkeel.internal.vector.Words;
import java.nio.charset.StandardCharsets;

/**
 * Finds the ends of values that are certainly valid JSON, in the bytes of a line that ends with a line feed. Everything
 * else, including values near the parser's limits, is left to the parser. Stateless.
 */
final class PlainValues {

    /** Returned instead of an end offset for a value that is left to the parser. */
    static final int UNUSUAL = -1;

    /** The maximum length of numbers and names. */
    static final int MOST_BYTES = 200;

    private static final int MOST_DEPTH = 16;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private PlainValues() {}

    /** Returns the end of a scalar value. */
    static int scalar(LinesAhead lines, int start) {
        byte[] bytes = lines.bytes();
        return switch (bytes[start]) {
            case '"' -> string(lines, start);
            case 't' -> word("true", bytes, start);
            case 'f' -> word("false", bytes, start);
            case 'n' -> word("null", bytes, start);
            default -> number(bytes, start);
        };
    }

    /** Returns the end of a value of any type at the given nesting depth. */
    @SuppressWarnings("LoopConditionChecker") // the condition only guards the entry; the body returns
    static int any(LinesAhead lines, int start, int depth) {
        byte[] bytes = lines.bytes();
        boolean isObject = bytes[start] == '{';
        if (!isObject && bytes[start] != '[') {
            return scalar(lines, start);
        }
        char closing = isObject ? '}' : ']';
        int at = behindBlanks(bytes, start + 1);
        if (bytes[at] == closing) {
            return at + 1;
        }
        while (depth < MOST_DEPTH) {
            at = isObject ? behindName(lines, at) : at;
            at = at == UNUSUAL ? UNUSUAL : any(lines, behindBlanks(bytes, at), depth + 1);
            if (at == UNUSUAL) {
                break;
            }
            at = behindBlanks(bytes, at);
            if (bytes[at] != ',') {
                return bytes[at] == closing ? at + 1 : UNUSUAL;
            }
            at = behindBlanks(bytes, at + 1);
        }
        return UNUSUAL;
    }

    /**
     * Returns where a list ends if it is valid, which the caller has yet to check: at the first closing bracket, unless that is in a
     * string or follows an opening bracket or a backslash. Such a list is left to {@link #any}.
     */
    static int uncheckedList(LinesAhead lines, int start) {
        byte[] bytes = lines.bytes();
        long quotes = 0;
        for (int at = start + 1; ; at += Long.BYTES) {
            long word = Words.get(bytes, at);
            long marks = Words.zeros(word ^ ('[' * Words.ONES))
                    | Words.zeros(
                            (word | Words.ONES) ^ (']' * Words.ONES)) // or the backslash, which precedes it in ASCII
                    | Words.zeros(word ^ ('\n' * Words.ONES));
            quotes ^= Words.zeros(word ^ ('"' * Words.ONES)) & (marks ^ (marks - 1));
            if (marks != 0) {
                int end = at + (Long.numberOfTrailingZeros(marks) >>> 3);
                return bytes[end] == ']' && Long.bitCount(quotes) % 2 == 0 ? end + 1 : any(lines, start, 0);
            }
        }
    }

    /** Returns the start of the element that follows one with the given end, or else the offset of the closing bracket. */
    static int nextElement(byte[] bytes, int end) {
        int mark = behindBlanks(bytes, end);
        if (bytes[mark] != ',') {
            return bytes[mark] == ']' ? mark : UNUSUAL;
        }
        int next = behindBlanks(bytes, mark + 1);
        return bytes[next] == ']' ? UNUSUAL : next;
    }

    /** Returns the offset after a name and its colon. */
    static int behindName(LinesAhead lines, int start) {
        byte[] bytes = lines.bytes();
        int end = bytes[start] == '"' ? string(lines, start) : UNUSUAL;
        if (end == UNUSUAL) {
            return UNUSUAL;
        }
        int colon = behindBlanks(bytes, end);
        return bytes[colon] == ':' && colon - start <= MOST_BYTES ? colon + 1 : UNUSUAL;
    }

    static int behindBlanks(byte[] bytes, int start) {
        int at = start;
        while (bytes[at] == ' ') {
            at++;
        }
        return at;
    }

    private static int word(String word, byte[] bytes, int start) {
        for (int i = 1; i < word.length(); i++) {
            if (bytes[start + i] != word.charAt(i)) {
                return UNUSUAL;
            }
        }
        return start + word.length();
    }

    private static int number(byte[] bytes, int start) {
        int first = bytes[start] == '-' ? start + 1 : start;
        int at = digits(bytes, first);
        if (at == UNUSUAL || (bytes[first] == '0' && at > first + 1)) {
            return UNUSUAL;
        }
        at = bytes[at] == '.' ? digits(bytes, at + 1) : at;
        if (at != UNUSUAL && (bytes[at] == 'e' || bytes[at] == 'E')) {
            at = digits(bytes, bytes[at + 1] == '-' || bytes[at + 1] == '+' ? at + 2 : at + 1);
        }
        return at - start > MOST_BYTES ? UNUSUAL : at;
    }

    /** Returns the end of a run of one or more digits. */
    private static int digits(byte[] bytes, int start) {
        for (int at = start; ; at += Long.BYTES) {
            long values = Words.get(bytes, at) ^ ('0' * Words.ONES);
            long others = ((values + (0x7F - 9) * Words.ONES) | values) & Words.HIGH_BITS;
            if (others != 0) {
                int end = at + (Long.numberOfTrailingZeros(others) >>> 3);
                return end == start ? UNUSUAL : end;
            }
        }
    }

    private static int string(LinesAhead lines, int start) {
        byte[] bytes = lines.bytes();
        int at = start + 1;
        long all = 0;
        while (at != UNUSUAL) {
            long word = Words.get(bytes, at);
            long marks = Words.zeros(word ^ ('"' * Words.ONES))
                    | Words.zeros(word ^ ('\\' * Words.ONES))
                    | Words.zeros(word & ~(0x1F * Words.ONES));
            all |= word & (marks ^ (marks - 1));
            at += Long.numberOfTrailingZeros(marks) >>> 3;
            if (marks != 0) {
                if (bytes[at] == '"') {
                    return (all & Words.HIGH_BITS) == 0 || lines.isText(start, at) ? at + 1 : UNUSUAL;
                }
                at = bytes[at] == '\\' ? behindEscape(bytes, at) : UNUSUAL;
            }
        }
        return UNUSUAL;
    }

    private static int behindEscape(byte[] bytes, int at) {
        if (bytes[at + 1] != 'u') {
            return ESCAPES.indexOf(bytes[at + 1] & 0xFF) < 0 ? UNUSUAL : at + 2;
        }
        int code = codeAt(bytes, at);
        if (code >= 0 && Character.isHighSurrogate((char) code) && bytes[at + 6] == '\\' && bytes[at + 7] == 'u') {
            int low = codeAt(bytes, at + 6);
            return low >= 0 && Character.isLowSurrogate((char) low) ? at + 12 : UNUSUAL;
        }
        return code < 0 || Character.isSurrogate((char) code) ? UNUSUAL : at + 6;
    }

    /** Returns the character of a Unicode escape, or a negative number. */
    private static int codeAt(byte[] bytes, int at) {
        int code = 0;
        for (int i = at + 2; i < at + 6; i++) {
            code = (code << 4) | Character.digit(bytes[i] & 0xFF, 16);
        }
        return code;
    }

    /** Returns the unescaped content of a string whose end was found. */
    static String text(byte[] bytes, int start, int length) {
        String written = new String(bytes, start, length, StandardCharsets.UTF_8);
        if (written.indexOf('\\') < 0) {
            return written;
        }
        StringBuilder text = new StringBuilder(length);
        int from = 0;
        for (int at = written.indexOf('\\'); at >= 0; at = written.indexOf('\\', from)) {
            int known = ESCAPES.indexOf(written.charAt(at + 1));
            text.append(written, from, at)
                    .append(known < 0 ? (char) Integer.parseInt(written, at + 2, at + 6, 16) : ESCAPED.charAt(known));
            from = at + (known < 0 ? 6 : 2);
        }
        return text.append(written, from, written.length()).toString();
    }
}
