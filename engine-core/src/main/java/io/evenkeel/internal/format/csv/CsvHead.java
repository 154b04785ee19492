package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.BytesFeed;
import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.MalformedLineException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The beginning of a CSV file, read in whatever dialect is tried. Immutable.
 *
 * @param head the first bytes of the text, with its byte order mark
 * @param isWhole whether they are all of the file
 */
@SuppressWarnings("ArrayRecordComponent") // read once, never modified
record CsvHead(DetectedText file, byte[] head, boolean isWhole, CsvOptions options) {

    /** The number of rows sampled for detection. */
    private static final int ROWS = 100;

    /** The head is extended until it has this many lines, or this many bytes. */
    private static final int MIN_LINES = 4;

    private static final int MAX_BYTES = 1 << 22;

    private static final Pattern DRAWN = Pattern.compile("[+| ]*[-=]{3,}[-+=| ]*");
    private static final Pattern IN_APOSTROPHES = Pattern.compile("'[^']*'(?:([,;\t|])'[^']*')(?:\\1'[^']*')*+");

    /**
     * One of the first rows; empty lines do not count.
     *
     * @param fields their strings, empty for null
     * @param quoted the indexes of those in quotes
     * @param hasBlanks whether a field after the first begins with a blank
     * @param lacksBlanks whether an unquoted, non-empty field after the first does not
     * @param isWrong whether its quotes are malformed
     * @param repeatsHeader whether it is a later copy of the header, as in concatenated files
     */
    record Row(
            long line,
            List<String> fields,
            Set<Integer> quoted,
            boolean hasBlanks,
            boolean lacksBlanks,
            boolean isWrong,
            boolean repeatsHeader) {

        boolean hasQuotes() {
            return !quoted.isEmpty();
        }

        int count() {
            return fields.size();
        }

        /** Returns the row without the field that a separator at its end adds. */
        Row withoutEmptyEnd() {
            return fields.get(count() - 1).isEmpty()
                    ? new Row(
                            line,
                            fields.subList(0, count() - 1),
                            quoted,
                            hasBlanks,
                            lacksBlanks,
                            isWrong,
                            repeatsHeader)
                    : this;
        }
    }

    /** Returns the head of a file, extended if its lines are so long that the first bytes have too few of them. */
    static CsvHead of(DetectedText file, byte[] firstBytes, CsvOptions options) {
        byte[] head = file.text().dialect().asUtf8(firstBytes);
        boolean isWhole = firstBytes.length < CompressionDetector.HEAD_BYTES;
        long wanted = (long) MIN_LINES + options.linesAbove().orElse(0);
        if (isWhole || lines(head) >= wanted) {
            return new CsvHead(file, head, isWhole, options);
        }
        try (ByteFeed bytes = file.text().open(0, CompressionDetector.HEAD_BYTES)) {
            byte[] longer = new byte[0];
            int length = 0;
            while (!isWhole && length < MAX_BYTES && lines(longer) < wanted) {
                longer = Arrays.copyOf(longer, 2 * Math.max(length, CompressionDetector.HEAD_BYTES));
                while (!isWhole && length < longer.length) {
                    int read = bytes.read(longer, length, longer.length - length);
                    isWhole = read < 0;
                    length += Math.max(read, 0);
                }
            }
            return new CsvHead(file, Arrays.copyOf(longer, length), isWhole, options);
        } catch (IOException e) {
            throw file.text().piece().failed(0, e);
        }
    }

    private static int lines(byte[] text) {
        int lines = 0;
        for (int i = 1; i < text.length; i++) {
            lines += text[i - 1] == '\n' || (text[i - 1] == '\r' && text[i] != '\n') ? 1 : 0;
        }
        return lines;
    }

    String name() {
        return file.file().name();
    }

    /** Returns the lines at the top that start with {@code #}, and the empty ones before and between them. */
    List<String> leadingComments() {
        int start =
                file.text().dialect().isConverted() ? 0 : file.text().dialect().markBytes();
        int first = start;
        while (first < head.length && (head[first] == '\n' || head[first] == '\r')) {
            first++;
        }
        if (first >= head.length || head[first] != '#') {
            return List.of();
        }
        List<String> lines = new ArrayList<>(new String(head, start, head.length - start, StandardCharsets.ISO_8859_1)
                .lines()
                .takeWhile(line -> line.isBlank() || line.startsWith("#"))
                .toList());
        while (lines.get(lines.size() - 1).isBlank()) {
            lines.remove(lines.size() - 1);
        }
        return List.copyOf(lines);
    }

    /** Returns the separator that the first line names for spreadsheets, such as {@code sep=;}. */
    Optional<Character> namedSeparator() {
        int at = file.text().dialect().markBytes();
        boolean isQuoted = at < head.length && head[at] == '"';
        at += isQuoted ? 1 : 0;
        if (head.length < at + 5 || !new String(head, at, 4, StandardCharsets.ISO_8859_1).equalsIgnoreCase("sep=")) {
            return Optional.empty();
        }
        char separator = (char) head[at + 4];
        int end = at + (isQuoted ? 6 : 5);
        boolean endsLine = end >= head.length || head[end] == '\n' || head[end] == '\r';
        return endsLine && CsvOptions.isMark(separator) ? Optional.of(separator) : Optional.empty();
    }

    /** Returns whether a blank follows each occurrence of this character in the first line. */
    boolean isProse(char character) {
        String line = firstLine();
        for (int at = line.indexOf(character); at >= 0; at = line.indexOf(character, at + 1)) {
            if (!line.startsWith(" ", at + 1)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the first line has several fields, each in apostrophes, which column names never are. */
    boolean hasApostrophesAround() {
        return IN_APOSTROPHES.matcher(firstLine()).matches();
    }

    /** Returns whether the first line is a rule, as in tables formatted for display. */
    boolean beginsWithDashes() {
        return DRAWN.matcher(firstLine()).matches();
    }

    /** Returns the first line that is no comment. */
    private String firstLine() {
        int at = file.text().dialect().isConverted()
                ? 0
                : Math.min(head.length, file.text().dialect().markBytes());
        while (options.comment() != CsvMarks.NONE && at < head.length && head[at] == options.comment()) {
            at = endOfLine(at);
            while (at < head.length && (head[at] == '\n' || head[at] == '\r')) {
                at++;
            }
        }
        return new String(head, at, endOfLine(at) - at, StandardCharsets.ISO_8859_1);
    }

    private int endOfLine(int from) {
        int end = from;
        while (end < head.length && head[end] != '\n' && head[end] != '\r') {
            end++;
        }
        return end;
    }

    /** Returns whether a quote follows a backslash anywhere. */
    boolean hasBackslashQuotes(char quote) {
        for (int i = 1; i < head.length; i++) {
            if (head[i] == quote && head[i - 1] == '\\') {
                return true;
            }
        }
        return false;
    }

    /** Returns the first rows, except one that may continue after the head. */
    List<Row> rows(CsvDialect dialect) {
        List<Row> rows = new ArrayList<>();
        HeaderLine header = HeaderLine.NONE;
        try (CsvParser parser = CsvParser.atStart(name(), new BytesFeed(head), dialect, options, head.length)) {
            while (rows.size() < ROWS && parser.advance()) {
                if (!isWhole && parser.position() >= head.length) {
                    break;
                }
                if (!parser.isBlank()) {
                    rows.add(row(parser, header));
                    header = rows.size() == 1 && dialect.hasHeader() ? parser.asHeader() : header;
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException("bytes in memory can't be read", e);
        }
        return rows;
    }

    private static Row row(CsvParser parser, HeaderLine header) {
        List<String> fields = new ArrayList<>(parser.fields());
        Set<Integer> quoted = new HashSet<>();
        boolean hasBlanks = false;
        boolean lacksBlanks = false;
        for (int i = 0; i < parser.fields(); i++) {
            String text;
            try {
                text = parser.text(i);
            } catch (MalformedLineException e) {
                text = "\uFFFD"; // the task that reads the row reports it
            }
            fields.add(text == null ? "" : text);
            if (parser.isQuoted(i)) {
                quoted.add(i);
            }
            if (i > 0 && text != null && !parser.isQuoted(i)) {
                hasBlanks |= text.startsWith(" ");
                lacksBlanks |= !text.startsWith(" ");
            }
        }
        return new Row(
                parser.line(),
                fields,
                quoted,
                hasBlanks,
                lacksBlanks,
                parser.problem().isPresent(),
                parser.repeats(header));
    }
}
