package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.text.ByteSearch;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.TextPiece;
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
 * Finds out where the rows of a file end, above lines that are none, and refuses files whose last row looks like a total until
 * somebody says what it is. Stateless.
 */
final class TableEnd {

    private static final int TAIL_BYTES = 1 << 16;

    /** So many of the last lines show what a row is. */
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
     * @param start where in the text they begin
     * @param lineByte what ends its lines
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, written by nobody
    private record Tail(byte[] bytes, long start, byte lineByte) {

        /** How many lines there are from a place on. */
        int lines(int from) {
            boolean hasOpenEnd = from < bytes.length && bytes[bytes.length - 1] != lineByte;
            return ByteSearch.count(lineByte, bytes, from, bytes.length) + (hasOpenEnd ? 1 : 0);
        }

        /** How many of the last lines hold nothing but blanks. */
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

    /** Where the last lines begin, as many as that, of the bytes below {@code end}. */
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
     * Where rows begin that are to be left out, in the text.
     *
     * @param place above all places if none are
     * @param words what else there is to say of the last rows, behind a comma; empty if nothing
     * @param isUnseen whether it is known only when all is read, as the text is packed or of wide characters: {@link #open}
     */
    record Found(long place, String words, boolean isUnseen) {}

    /**
     * Looks at the end of a file.
     *
     * @param head the first bytes of the text
     * @param isWhole whether they are all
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

    /** The text of a file whose end is unseen: without the last lines that were said, or refused where it ends with a total. */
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

    /** What there is to say of the last rows: spreadsheets save rows that were used once and hold nothing. */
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

    /** Whether a row says how many there are, or is drawn, as programs for databases end tables. */
    private static boolean isRemark(CsvHead.Row row, List<CsvHead.Row> above) {
        long whole = above.stream().filter(other -> other.count() > 1).count();
        return row.count() == 1
                && 2 * whole > above.size()
                && REMARK.matcher(row.fields().get(0)).matches();
    }

    /** Whether a row is called a total and has nothing in a column in which all rows above have something. */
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

    /** Whether the first value of a row may call it a total. */
    static boolean isTotalTitle(String text) {
        // The writer asks for every row, so most strings are rejected without allocating.
        if (!text.isEmpty()
                && text.charAt(0) > ' '
                && TOTAL_INITIALS.indexOf(Character.toLowerCase(text.charAt(0))) < 0) {
            return false;
        }
        String title = text.strip().toLowerCase(Locale.ROOT);
        return TOTALS.contains(title.endsWith(":") ? title.substring(0, title.length() - 1) : title);
    }

    /** The engine's writer quotes such a title, unlike other strings, to mark the row as data. */
    private static boolean isQuotedAsData(CsvHead.Row row, int title, List<CsvHead.Row> above) {
        return row.quoted().contains(title)
                && above.stream()
                        .anyMatch(other -> other.count() > title
                                && !other.quoted().contains(title)
                                && !other.fields().get(title).isBlank());
    }

    /** Whether a column has the sum of the numbers above it. */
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
