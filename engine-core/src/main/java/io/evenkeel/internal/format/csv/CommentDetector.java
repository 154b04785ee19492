package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import java.util.function.Function;

/**
 * Finds comment lines above the header. A header or a row may start with {@code #} too, so lines are skipped only if the row below
 * them can be nothing but the header; other files that appear to have comments are rejected. Stateless.
 */
final class CommentDetector {

    private CommentDetector() {}

    /**
     * Returns how many lines are skipped as comments.
     *
     * @param separator detects the separator of the rows of a dialect
     * @throws EngineException if the lines may be comments or not
     */
    static int linesAbove(
            CsvHead head, CsvDialect dialect, boolean fillsShortRows, Function<CsvDialect, Character> separator) {
        List<String> comments = head.leadingComments();
        if (comments.isEmpty()) {
            return 0;
        }
        CsvDialect below = dialect.withLinesAbove(comments.size());
        try {
            below = below.withMarks(below.marks().withSeparator(separator.apply(below)));
        } catch (EngineException e) {
            return 0; // The separator is detected again, with these lines.
        }
        List<CsvHead.Row> rows = head.rows(below);
        List<CsvHead.Row> top = head.rows(below.withLinesAbove(0));
        if (rows.isEmpty() || top.isEmpty()) {
            return 0;
        }
        // A column named "#" starts the header, so the comments end above it.
        int header = below.marks().separator() == ' ' ? -1 : lineOfNumberSign(top, comments.size());
        if (header > 0) {
            return header - 1;
        }
        int width = rows.get(0).count();
        int firstWidth = top.get(0).count();
        boolean isOneLine = comments.stream().filter(line -> !line.isBlank()).count() == 1;
        if (isOneLine && firstWidth > 1 && (firstWidth == width || (fillsShortRows && firstWidth > width))) {
            return 0;
        }
        boolean hasNamesBelow = TitleDetector.areNames(rows, 0);
        boolean fitsTable =
                top.stream().filter(row -> row.line() <= comments.size()).allMatch(row -> row.count() == width);
        boolean lacksOneName = isOneLine && width > 2 && firstWidth == width - 1;
        if (hasNamesBelow && !fitsTable && !lacksOneName && !top.get(0).isWrong()) {
            return comments.size();
        }
        boolean isProse =
                comments.stream().allMatch(line -> line.isBlank() || line.startsWith("# ") || line.equals("#"));
        if (fitsTable ? !isProse || (!hasNamesBelow && isOneLine) : lacksOneName) {
            return 0;
        }
        throw new EngineException(
                ErrorCode.MALFORMED_INPUT,
                head.name() + " starts with " + comments.size() + (comments.size() == 1 ? " line" : " lines")
                        + " beginning with '#'. To skip all comments, use " + CsvProblems.COMMENT_OPTION
                        + "; to skip only these, skipLines(" + comments.size() + ") or --skip-lines " + comments.size()
                        + "; if one of them is the header, skip only the lines above it");
    }

    /**
     * Returns the first of the leading lines that has the field {@code #} followed by a name, counted from 1; else -1.
     */
    private static int lineOfNumberSign(List<CsvHead.Row> rows, int lines) {
        return rows.stream()
                .filter(row -> row.line() <= lines && row.fields().get(0).equals("#"))
                .filter(row -> row.fields().stream().skip(1).anyMatch(name -> !name.isBlank()))
                .mapToInt(row -> Math.toIntExact(row.line()))
                .findFirst()
                .orElse(-1);
    }
}
