package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.record.RecordColumns;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Detects the dialect of a CSV file from its first bytes, one property at a time from the outside in, each using the
 * earlier results. Explicit options are used unchanged. Stateless.
 */
final class DialectDetector {

    private DialectDetector() {}

    /**
     * A detected dialect.
     *
     * @param why a description of the evidence
     * @param isUsual whether it is the default dialect
     */
    record Found(CsvDialect dialect, String why, boolean isUsual) {}

    /**
     * Detects a file's dialect.
     *
     * @param head the first bytes of its text, in an ASCII-compatible encoding
     * @param isWhole whether they are the whole file
     * @throws EngineException if it is ambiguous; the message names the option that resolves it
     */
    static Found find(DetectedText file, byte[] head, boolean isWhole, CsvOptions said) {
        CsvHead text = new CsvHead(file, head, isWhole, said);
        if (said.linesAbove().isEmpty() && text.beginsWithDashes()) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    text.name()
                            + ": line 1 is the border of a formatted table; have its program write CSV, or"
                            + " use skipLines(1), on the command line --skip-lines 1");
        }
        Optional<Character> named = text.namedSeparator();
        char quote = said.saysQuote() || !text.hasApostrophesAround() ? said.quote() : '\'';
        char escape = said.escape().filter(mark -> mark != quote).orElse(CsvMarks.NONE);
        CsvDialect dialect = new CsvDialect(
                file.text().dialect(),
                new CsvMarks(SeparatorDetector.USUAL, quote, escape, false, false, said.comment()),
                Math.max(said.linesAbove().orElse(0), named.isPresent() ? 1 : 0),
                said.hasHeader(),
                false,
                said.nullWords(),
                ValueEvidence.NONE);
        int comments = said.linesAbove().isEmpty() && said.hasHeader() && said.comment() == CsvMarks.NONE
                ? CommentDetector.linesAbove(
                        text,
                        dialect,
                        said.fillsShortRows(),
                        below -> separator(text, below, named, said).separator())
                : 0;
        dialect = dialect.withLinesAbove(Math.max(comments, dialect.linesAbove()));
        SeparatorDetector.Found separator = separator(text, dialect, named, said);
        dialect = dialect.withMarks(dialect.marks().withSeparator(separator.separator()));
        requireDistinctComment(text, dialect.marks());
        List<CsvHead.Row> rows = text.rows(dialect);
        if (!rows.isEmpty() && rows.get(0).hasBlanks() && rows.stream().noneMatch(CsvHead.Row::lacksBlanks)) {
            dialect = dialect.withMarks(dialect.marks().withBlanks());
            rows = text.rows(dialect);
        }
        if (escape != CsvMarks.NONE && rows.stream().noneMatch(CsvHead.Row::hasQuotes)) {
            // A writer that uses no quotes escapes separators instead.
            dialect = dialect.withMarks(dialect.marks().withEscape(escape, true));
            rows = text.rows(dialect);
        } else if (said.escape().isEmpty()) {
            refuseUnclearQuotes(text, dialect, rows);
        }
        boolean allEndWithSeparator = said.hasHeader() && TrailingSeparators.inAll(rows);
        int titles =
                said.linesAbove().isPresent() || allEndWithSeparator ? 0 : TitleDetector.linesAbove(rows, text.name());
        if (titles > 0) {
            dialect = dialect.withLinesAbove(titles);
            rows = text.rows(dialect);
        }
        titles = Math.max(titles, comments);
        if (said.hasHeader() && said.linesAbove().isEmpty()) {
            MissingHeader.refuse(rows, said.wantedColumns(), file.file().columns(), text.name());
            if (said.separator().isEmpty() && named.isEmpty() && hasOneUnknownName(rows, said)) {
                SeparatorDetector.refuseHiddenTable(text, dialect);
            }
        }
        List<CsvHead.Row> table =
                rows.stream().filter(row -> !row.repeatsHeader()).toList();
        boolean endsWithSeparator =
                allEndWithSeparator || (said.hasHeader() && TrailingSeparators.inMost(table, said, text.name()));
        ValueEvidence values = ValueEvidence.of(
                table.stream().skip(dialect.hasHeader() ? 1 : 0).toList(),
                dialect.marks().separator(),
                said);
        String why = "separator " + shown(dialect.marks().separator()) + " " + separator.why()
                + (quote == said.quote() ? "" : ", single-quoted fields")
                + (values.suggestsComma() ? ", decimal comma" : "")
                + (titles > 0 ? ", skipping the lines above the header in line " + (titles + 1) : "");
        boolean isUsual = titles == 0
                && quote == said.quote()
                && dialect.marks().separator() == SeparatorDetector.USUAL
                && !values.suggestsComma();
        return new Found(dialect.withValues(values, endsWithSeparator), why, isUsual);
    }

    /** Returns whether the first row has one field, which the program does not ask for. It may then be a title. */
    private static boolean hasOneUnknownName(List<CsvHead.Row> rows, CsvOptions said) {
        return !rows.isEmpty()
                && rows.get(0).count() == 1
                && said.wantedColumns().stream()
                        .map(RecordColumns::key)
                        .noneMatch(RecordColumns.key(rows.get(0).fields().get(0))::equals);
    }

    private static void requireDistinctComment(CsvHead text, CsvMarks marks) {
        char comment = marks.comment();
        if (comment != CsvMarks.NONE
                && (comment == marks.separator() || comment == marks.quote() || comment == marks.escape())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    text.name() + ": the comment character '" + comment
                            + "' is also the separator, quote or escape character");
        }
    }

    private static SeparatorDetector.Found separator(
            CsvHead text, CsvDialect dialect, Optional<Character> named, CsvOptions said) {
        if (said.separator().isPresent()) {
            if (named.isPresent() && !named.equals(said.separator())) {
                LoggerFactory.getLogger(DialectDetector.class)
                        .warn(
                                "{} is read with the configured separator, although its first line names another",
                                text.name());
            }
            return new SeparatorDetector.Found(said.separator().get(), "as configured");
        }
        return named.map(found -> new SeparatorDetector.Found(found, "from its first line"))
                .orElseGet(() -> SeparatorDetector.find(text, dialect));
    }

    /** A backslash before a quote can be the last character of a field, or escape the quote. */
    private static void refuseUnclearQuotes(CsvHead text, CsvDialect dialect, List<CsvHead.Row> rows) {
        if (dialect.marks().quote() == CsvMarks.NONE
                || !text.hasBackslashQuotes(dialect.marks().quote())) {
            return;
        }
        List<CsvHead.Row> escaped = text.rows(dialect.withMarks(dialect.marks().withEscape('\\', false)));
        boolean isClean = !escaped.isEmpty()
                && escaped.stream()
                        .noneMatch(row ->
                                row.isWrong() || row.count() != escaped.get(0).count());
        if (isClean && !counts(escaped).equals(counts(rows))) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    text.name()
                            + ": a quote follows a backslash, which may escape it; if so, use escape('\\\\'),"
                            + " or on the command line --escape '\\'; if not, escape('\"')");
        }
    }

    private static List<String> counts(List<CsvHead.Row> rows) {
        return rows.stream()
                .map(row -> row.isWrong() ? "wrong" : row.line() + ":" + row.count())
                .toList();
    }

    static String shown(char separator) {
        return separator == '\t' ? "tab" : separator < ' ' ? "character " + (int) separator : "'" + separator + "'";
    }
}
