package io.evenkeel.internal.format.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Regroups lines into one text per top-level JSON object: a line may have several objects, an object may span lines, and lists
 * of objects are flattened. Anything else becomes a text too, for the parser to reject. Confined to one thread.
 */
final class JsonSplitter {

    /** The nesting limit of the parser; it also bounds how often a line is scanned again. */
    private static final int MAX_DEPTH = 500;

    private static final int OPEN = -1;
    private static final int BROKEN = -2;

    /**
     * A line, or a text made of lines.
     *
     * @param number of its first line in the piece
     * @param start the offset of its first line
     * @param end an offset in its last line that no other text has
     * @param isBoundary whether the line can only start a top-level object
     */
    record Text(String value, long number, long start, long end, boolean isBoundary) {}

    private final Deque<Text> input = new ArrayDeque<>();
    private final Deque<Text> ready = new ArrayDeque<>();

    /** The lines of the object that is not closed yet. */
    private final List<Text> open = new ArrayList<>();

    private long openLength;
    private int openIndent;
    private int depth;

    /** The line that started the enclosing list, and how many lists are open. */
    private Text listStart = new Text("", 0, 0, 0, false);

    private int lists;

    void add(Text line) {
        input.addLast(line);
    }

    /** Ends the input, so that an open object or list is reported. */
    void end(long position) {
        add(new Text("", 0, position, position, true));
    }

    /** Returns whether the next line starts at the top level and all earlier results were polled. */
    boolean isIdle() {
        return lists == 0 && open.isEmpty() && ready.isEmpty() && input.isEmpty();
    }

    /** Returns how many characters the open object has so far. */
    long openLength() {
        return openLength;
    }

    /** Returns the offset of the first line of the open object. */
    long openStart() {
        return open.get(0).start();
    }

    /** Returns the next text, or null if more lines are needed. */
    @Nullable
    Text poll() {
        while (ready.isEmpty() && !input.isEmpty()) {
            Text line = input.removeFirst();
            if (line.isBoundary() && !open.isEmpty()) {
                input.addFirst(line);
                abandon();
            } else {
                if (line.isBoundary() && lists > 0) {
                    lists = 0;
                    ready.add(new Text("[", listStart.number(), listStart.start(), listStart.start(), false));
                }
                scan(line);
            }
        }
        return ready.poll();
    }

    private void scan(Text line) {
        String text = line.value();
        int at = 0;
        while (true) {
            int from = open.isEmpty() ? skipPunctuation(line, at) : 0;
            if (open.isEmpty()) {
                if (from == text.length()) {
                    return;
                }
                if (text.charAt(from) != '{') {
                    ready.add(part(line, from, text.length()));
                    return;
                }
                depth = 0;
                openIndent = skipBlanks(text, 0);
            }
            int end = endOfObject(text, from);
            at = end >= 0 && mayFollowObject(text, end) ? end : text.length();
            open.add(part(line, from, at));
            openLength += at - from;
            if (end >= 0) {
                emit(open.size());
            } else {
                if (end == BROKEN) {
                    abandon();
                }
                return;
            }
        }
    }

    private static Text part(Text line, int from, int to) {
        String text = line.value();
        return new Text(
                text.substring(from, to), line.number(), line.start(), line.end() - (text.length() - to), false);
    }

    /** Skips what separates rows: blanks, commas, and the brackets of lists of objects. */
    private int skipPunctuation(Text line, int from) {
        String text = line.value();
        for (int at = skipBlanks(text, from); at < text.length(); at = skipBlanks(text, at + 1)) {
            char mark = text.charAt(at);
            if (mark == '[' && startsListOfObjects(text, at)) {
                listStart = lists++ == 0 ? line : listStart;
            } else if (mark == ']' && lists > 0) {
                lists--;
            } else if (mark != ',' || (from == 0 && lists == 0)) {
                return at;
            }
        }
        return text.length();
    }

    private static boolean startsListOfObjects(String text, int bracket) {
        int next = skipBlanks(text, bracket + 1);
        return next == text.length() || text.charAt(next) == '{' || text.charAt(next) == ']';
    }

    /** Anything else makes the object part of a bad row: its closing brace may be the mistake. */
    private boolean mayFollowObject(String text, int end) {
        int at = skipBlanks(text, end);
        if (at < text.length() && text.charAt(at) == ',') {
            at = skipBlanks(text, at + 1);
        }
        return at == text.length()
                || text.charAt(at) == '{'
                || (text.charAt(at) == '[' && startsListOfObjects(text, at))
                || (text.charAt(at) == ']' && lists > 0);
    }

    /** Returns the index after the closing brace, {@link #OPEN}, or {@link #BROKEN} if no later line can complete the object. */
    private int endOfObject(String text, int from) {
        boolean isInString = false;
        for (int at = from; at < text.length(); at++) {
            char character = text.charAt(at);
            if (isInString) {
                at += character == '\\' ? 1 : 0;
                isInString = character != '"';
            } else if (character == '{' || character == '[') {
                depth++;
            } else if (character == '}' || character == ']') {
                if (--depth == 0) {
                    return at + 1;
                }
            } else {
                isInString = character == '"';
            }
        }
        return isInString || depth > MAX_DEPTH ? BROKEN : OPEN;
    }

    /**
     * Reports an object that is not closed. If it may be a truncated line of JSON Lines, it ends before the next line that starts
     * an object and is not indented further.
     */
    private void abandon() {
        boolean isPrettyPrinted = open.get(0).value().strip().equals("{");
        int lines = 1;
        while (lines < open.size()
                && (isPrettyPrinted || !startsRow(open.get(lines).value()))) {
            lines++;
        }
        for (int i = open.size() - 1; i >= lines; i--) {
            input.addFirst(open.get(i));
        }
        emit(lines);
    }

    private boolean startsRow(String text) {
        int indent = skipBlanks(text, 0);
        return indent <= openIndent && text.startsWith("{", indent);
    }

    private void emit(int lines) {
        List<Text> parts = open.subList(0, lines);
        String value = lines == 1
                ? parts.get(0).value()
                : String.join(" ", parts.stream().map(Text::value).toList());
        ready.add(new Text(
                value,
                parts.get(0).number(),
                parts.get(0).start(),
                parts.get(lines - 1).end(),
                false));
        open.clear();
        openLength = 0;
    }

    /** Files that were concatenated may have byte order marks between their objects. */
    private static int skipBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == '\uFEFF')) {
            at++;
        }
        return at;
    }
}
