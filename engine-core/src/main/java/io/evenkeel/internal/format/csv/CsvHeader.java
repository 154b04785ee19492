package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.BytesFeed;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.MalformedLineException;
import io.evenkeel.internal.format.text.TextPiece;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The header of a file. Immutable.
 *
 * @param names of the columns, in the file's order; empty for a file without any row
 * @param own how many of them are in the file; the rest are partition columns from its path
 * @param bytes the offset of the first row after it, in the decompressed file
 * @param lines how many lines it spans
 * @param line the header as it is written, to recognize copies of it
 */
record CsvHeader(List<String> names, int own, long bytes, long lines, HeaderLine line) implements Serializable {

    /** The error for a row that {@link #isRepeatedBy} detects. */
    static final String REPEATED = "it repeats the column names, as in concatenated files";

    private static final int BUFFER_BYTES = 1 << 13;

    private static final String RULE_MARKS = "-=+: ";
    private static final Pattern RULE = Pattern.compile("[\\s:+]*(?:-{2,}|={2,})[-=+:\\s]*");

    CsvHeader {
        names = List.copyOf(names);
    }

    /** Creates a header without partition columns. */
    CsvHeader(List<String> names, long bytes, long lines) {
        this(names, names.size(), bytes, lines, HeaderLine.NONE);
    }

    /** Returns the header with the path's partition columns added; that of a file without rows is unchanged. */
    CsvHeader withPath(List<PathColumn> path) {
        if (path.isEmpty() || names.isEmpty()) {
            return this;
        }
        List<String> all = new ArrayList<>(names);
        path.stream()
                .map(PathColumn::name)
                .filter(name -> !names.contains(name))
                .forEach(all::add);
        return new CsvHeader(all, own, bytes, lines, line);
    }

    /** Returns the partition values by column index; they override the file's own values. */
    Map<Integer, Optional<String>> fixed(List<PathColumn> path) {
        Map<Integer, Optional<String>> fixed = new HashMap<>();
        path.forEach(column -> fixed.put(names.indexOf(column.name()), Optional.ofNullable(column.value())));
        return fixed;
    }

    /**
     * Reads the header of a file. Without one the columns are {@code column1}, {@code column2} and so on, as many as
     * the first row has.
     *
     * @param head the first bytes of the text, in an ASCII-compatible encoding
     * @param isWhole whether they are the whole file
     * @throws EngineException if it can't be read, or a name is missing or is duplicated
     */
    static CsvHeader read(TextPiece text, CsvDialect dialect, byte[] head, boolean isWhole, CsvOptions options) {
        String file = text.piece().name();
        try {
            if (isWhole) {
                return read(file, new BytesFeed(head), head, dialect, options);
            }
            try (ByteFeed bytes = text.open(0, BUFFER_BYTES)) {
                return read(file, bytes, head, dialect, options);
            }
        } catch (IOException e) {
            throw text.piece().failed(0, e);
        }
    }

    private static CsvHeader read(String file, ByteFeed bytes, byte[] head, CsvDialect dialect, CsvOptions options)
            throws IOException {
        try (CsvParser parser = CsvParser.atStart(file, bytes, dialect, options, BUFFER_BYTES)) {
            long start = parser.position();
            long linesAbove = parser.nextLine() - 1;
            boolean found = parser.advance();
            while (found && parser.isBlank()) {
                found = parser.advance();
            }
            if (!found) {
                return new CsvHeader(List.of(), parser.position(), parser.nextLine() - 1);
            }
            if (!dialect.hasHeader()) {
                return new CsvHeader(numbered(parser.fields()), start, linesAbove);
            }
            List<String> names = names(file, parser, parser.fields() + (dialect.endsWithSeparator() ? 1 : 0));
            // A single column may have its name as a value.
            HeaderLine line = names.size() < 2 || parser.isEmpty() ? HeaderLine.NONE : parser.asHeader();
            long end = parser.position();
            long lines = parser.nextLine() - 1;
            if (!mayBeRule(head, end, dialect) || !parser.advance() || !isRule(parser)) {
                return new CsvHeader(names, names.size(), end, lines, line);
            }
            return new CsvHeader(names, names.size(), parser.position(), parser.nextLine() - 1, line);
        }
    }

    /** Returns whether the line at an offset has only dashes and the characters that may surround them. */
    private static boolean mayBeRule(byte[] head, long place, CsvDialect dialect) {
        int from = (int) Math.min(place, head.length);
        int at = from;
        while (at < head.length && head[at] != '\n' && head[at] != '\r') {
            if (RULE_MARKS.indexOf(head[at]) < 0 && head[at] != dialect.marks().separator()) {
                return false;
            }
            at++;
        }
        return at > from && at < head.length;
    }

    /** Returns whether a field could be part of a rule below the header. */
    static boolean isDashes(String field) {
        return RULE.matcher(field).matches();
    }

    /** Returns whether a row is a rule below the header, as database and text tools print: {@code ----,------}. */
    private static boolean isRule(CsvParser parser) {
        boolean hasDashes = false;
        for (int i = 0; i < parser.fields(); i++) {
            String text;
            try {
                text = parser.text(i);
            } catch (MalformedLineException e) {
                return false;
            }
            if (text != null && !text.isBlank()) {
                if (parser.isQuoted(i) || !isDashes(text)) {
                    return false;
                }
                hasDashes = true;
            }
        }
        return hasDashes;
    }

    /** Returns whether the current row repeats the header, as in concatenated files. */
    boolean isRepeatedBy(CsvParser parser) {
        return parser.repeats(line);
    }

    private static List<String> numbered(int count) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            names.add("column" + i);
        }
        return names;
    }

    /** An unnamed column is named after its position, and a duplicate name gets a numeric suffix. */
    private static List<String> names(String file, CsvParser parser, int columns) {
        if (parser.problem().isPresent()) {
            throw bad(file, parser.problem().get());
        }
        List<String> said = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
            try {
                said.add(i < parser.fields() ? parser.text(i) : null);
            } catch (MalformedLineException e) {
                throw bad(file, parser.noText(i, "", e).reason());
            }
        }
        Set<String> taken = new HashSet<>(said);
        Set<String> seen = new HashSet<>();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
            String text = said.get(i);
            if (text == null || text.isBlank()) {
                String place = "column" + (i + 1);
                names.add(taken.add(place) ? place : numbered(place, taken));
            } else {
                names.add(seen.add(text) ? text : numbered(text, taken));
            }
        }
        return names;
    }

    private static String numbered(String name, Set<String> taken) {
        int number = 2;
        while (!taken.add(name + "_" + number)) {
            number++;
        }
        return name + "_" + number;
    }

    private static EngineException bad(String file, String problem) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file + ": " + problem
                        + " in the header; if the files have no header, use withoutHeader(), or"
                        + " on the command line --header no");
    }
}
