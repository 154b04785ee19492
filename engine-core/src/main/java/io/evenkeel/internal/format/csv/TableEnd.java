package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.TextPiece;
import io.evenkeel.internal.vector.ByteSearch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the end of a file's rows, before any footer lines. It rejects a file whose last row looks like a total unless
 * the user specifies how to treat it. Stateless.
 */
final class TableEnd {

    private static final int TAIL_BYTES = 1 << 16;

    /** The number of trailing lines that are sampled. */
    private static final int LINES = 30;

    private static final Pattern REMARK =
            Pattern.compile("\\(?\\d+ (?:rows?|records?|Zeilen?|lignes?|filas?)\\b.*|[-+=| ]{3,}|`{3}");

    private static final Set<String> TOTALS = Set.of(
            "total",
            "totals",
            "grand total",
            "subtotal",
            "sum",
            "summe",
            "gesamt",
            "gesamtsumme",
            "insgesamt",
            "somme",
            "total général",
            "totale",
            "suma");

    private static final String TOTAL_INITIALS =
            TOTALS.stream().map(title -> title.substring(0, 1)).distinct().collect(Collectors.joining());

    private TableEnd() {}

    /**
     * The last bytes of a text.
     *
     * @param start their offset in the text
     * @param lineByte the line terminator
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, never modified
    private record Tail(byte[] bytes, long start, byte lineByte) {

        /** Returns the number of lines from an offset on. */
        int lines(int from) {
            boolean hasOpenEnd = from < bytes.length && bytes[bytes.length - 1] != lineByte;
            return ByteSearch.count(lineByte, bytes, from, bytes.length) + (hasOpenEnd ? 1 : 0);
        }

        /** Returns the number of trailing blank lines. */
        int blankLines() {
            int last = bytes.length - 1;
            while (last >= 0 && bytes[last] <= ' ' && bytes[last] >= 0) {
                last--;
            }
            int end = ByteSearch.find(lineByte, bytes, last + 1, bytes.length);
            return end < 0 ? 0 : lines(end + 1);
        }

        int lastLines(int count) {
            return TableEnd.lastLines(bytes, bytes.length, lineByte, count);
        }
    }

    /** Returns the offset of the last {@code count} lines before {@code end}. */
    static int lastLines(byte[] bytes, int end, byte lineByte, int count) {
        int at = end;
        for (int i = 0; i < count && at > 0; i++) {
            at--;
            while (at > 0 && bytes[at - 1] != lineByte) {
                at--;
            }
        }
        return at;
    }

    /**
     * The text offset of the trailing rows to skip.
     *
     * @param place above all offsets if there are none
     * @param words a remark on the last rows, after a comma; empty if there is none
     * @param isUnseen whether the offset is known only after a full read, because the text is compressed or has wide
     *     characters; see {@link #open}
     */
    record Found(long place, String words, boolean isUnseen) {}

    /**
     * Examines the end of a file.
     *
     * @param head the first bytes of the text
     * @param isWhole whether they are the whole file
     */
    static Found find(DetectedText file, byte[] head, boolean isWhole, CsvDialect dialect, CsvOptions said) {
        int below = said.linesBelow().orElse(0);
        if (said.linesBelow().isPresent() && below == 0) {
            return new Found(Long.MAX_VALUE, "", false);
        }
        byte lineByte = CsvParser.lineByte(dialect);
        Optional<Tail> tail = isWhole ? Optional.of(new Tail(head, 0, lineByte)) : tail(file, lineByte);
        if (tail.isEmpty()) {
            return new Found(Long.MAX_VALUE, "", true);
        }
        Tail end = tail.get();
        return below == 0
                ? new Found(Long.MAX_VALUE, lastRows(file, end, dialect, said), false)
                : new Found(end.start() + end.lastLines(below), "", false);
    }

    /**
     * Returns the text of a file whose end could not be examined: it omits the configured last lines, or fails if it
     * ends with a total.
     */
    static ByteFeed open(TextPiece text, CsvDialect dialect, CsvOptions said, int bufferBytes) throws IOException {
        ByteFeed bytes = text.open(0, bufferBytes);
        byte lineByte = CsvParser.lineByte(dialect);
        int below = said.linesBelow().orElse(0);
        return below > 0
                ? new WithoutLastLines(bytes, text.piece().name(), below, lineByte, said.maxRowBytes(), bufferBytes)
                : new WatchedEnd(
                        bytes,
                        TAIL_BYTES,
                        last -> lastRows(new DetectedText(text, ""), new Tail(last, 0, lineByte), dialect, said));
    }

    private static Optional<Tail> tail(DetectedText file, byte lineByte) {
        if (!file.text().isPlaced()) {
            return Optional.empty();
        }
        long start = Math.max(0, file.text().piece().size() - TAIL_BYTES);
        byte[] bytes = new byte[TAIL_BYTES];
        int filled = 0;
        try (ByteFeed feed = file.text().open(start, TAIL_BYTES)) {
            for (int read = 0; read >= 0 && filled < bytes.length; filled += Math.max(0, read)) {
                read = feed.read(bytes, filled, bytes.length - filled);
            }
        } catch (IOException e) {
            throw file.text().piece().failed(start, e);
        }
        return Optional.of(new Tail(Arrays.copyOf(bytes, filled), start, lineByte));
    }

    /** Returns a remark on the last rows: spreadsheets save empty rows that were once used. */
    private static String lastRows(DetectedText file, Tail tail, CsvDialect dialect, CsvOptions said) {
        int from = tail.lastLines(LINES);
        byte[] lines = Arrays.copyOfRange(tail.bytes(), from, tail.bytes().length);
        List<CsvHead.Row> rows = new CsvHead(file, lines, true, said).rows(dialect.insideOfFile());
        if (rows.isEmpty()) {
            return "";
        }
        int last = rows.size() - 1;
        while (last > 0 && rows.get(last).fields().stream().allMatch(String::isBlank)) {
            last--;
        }
        boolean isRemark = isRemark(rows.get(last), rows.subList(0, last));
        if (isRemark || (last > 1 && isTotal(rows.get(last), rows.subList(0, last)))) {
            long count = tail.lines(from) + 1 - rows.get(last).line();
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    file.file().name() + ": the last row looks like a "
                            + (isRemark ? "remark below the table" : "total of those above") + ": '"
                            + String.join(" ", rows.get(last).fields()).strip() + "'. If it is one, use skipLastLines("
                            + count
                            + "), or on the command line --skip-last " + count
                            + "; if not, use skipLastLines(0), or --skip-last 0");
        }
        boolean hasOneColumn = rows.stream().allMatch(row -> row.count() == 1);
        long empty = hasOneColumn
                ? tail.blankLines()
                : last + 1 < rows.size()
                        ? tail.lines(from) + 1 - rows.get(last + 1).line()
                        : 0;
        return empty == 0
                ? ""
                : ", empty rows at its end, which skipLastLines(" + empty + ") or --skip-last " + empty + " skips";
    }

    /** Returns whether a row is a row count or a rule, as database tools print after a table. */
    private static boolean isRemark(CsvHead.Row row, List<CsvHead.Row> above) {
        long whole = above.stream().filter(other -> other.count() > 1).count();
        return row.count() == 1
                && 2 * whole > above.size()
                && REMARK.matcher(row.fields().get(0)).matches();
    }

    /** Returns whether a row is labelled as a total and is empty in a column that is filled in all rows above. */
    private static boolean isTotal(CsvHead.Row row, List<CsvHead.Row> withFirst) {
        // The first row may be the header.
        List<CsvHead.Row> above = withFirst.subList(1, withFirst.size());
        int title = IntStream.range(0, row.count())
                .filter(column -> !row.fields().get(column).isBlank())
                .findFirst()
                .orElse(0);
        if (!isTotalTitle(row.fields().get(title)) || isQuotedAsData(row, title, withFirst)) {
            return false;
        }
        for (int column = 0; column < row.count(); column++) {
            int place = column;
            boolean isEmpty = row.fields().get(place).isBlank();
            if (isEmpty
                    && above.stream()
                            .allMatch(other -> other.count() > place
                                    && !other.fields().get(place).isBlank())) {
                return true;
            }
        }
        return isSum(row, above);
    }

    /** Returns whether a row's first value may label it as a total. */
    static boolean isTotalTitle(String text) {
        // The writer asks for every row, so most strings are rejected without allocating.
        if (!text.isEmpty() && !mayStartTotal(text.charAt(0))) {
            return false;
        }
        String title = text.strip().toLowerCase(Locale.ROOT);
        return TOTALS.contains(title.endsWith(":") ? title.substring(0, title.length() - 1) : title);
    }

    /** Returns false if no {@linkplain #isTotalTitle title of a total} starts with a character. */
    static boolean mayStartTotal(char first) {
        return first <= ' ' || TOTAL_INITIALS.indexOf(Character.toLowerCase(first)) >= 0;
    }

    /** The engine's writer quotes such a title, unlike other strings, to mark the row as data. */
    private static boolean isQuotedAsData(CsvHead.Row row, int title, List<CsvHead.Row> above) {
        return row.quoted().contains(title)
                && above.stream()
                        .anyMatch(other -> other.count() > title
                                && !other.quoted().contains(title)
                                && !other.fields().get(title).isBlank());
    }

    /** Returns whether a column has the sum of the numbers above it. */
    private static boolean isSum(CsvHead.Row row, List<CsvHead.Row> above) {
        for (int column = 0; column < row.count(); column++) {
            int place = column;
            double sum = above.stream()
                    .map(other -> other.count() > place ? other.fields().get(place) : "")
                    .mapToDouble(text -> text.isBlank() ? 0 : number(text))
                    .sum();
            double total = number(row.fields().get(place));
            if (total != 0 && Math.abs(sum - total) < 1e-9 * Math.max(1, Math.abs(sum))) {
                return true;
            }
        }
        return false;
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text.strip().replace(',', '.'));
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
