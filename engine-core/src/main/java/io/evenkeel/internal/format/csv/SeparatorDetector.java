package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;

/**
 * Detects a file's separator: the character that splits its first row into several fields, and most rows into as many.
 * In a tie, a comma that is always followed by a blank counts as text, as in {@code Price, EUR}. Stateless.
 */
final class SeparatorDetector {

    static final char USUAL = ',';

    /** Hive's default separator. */
    private static final char HIVE = '\u0001';

    private static final char[] KNOWN = {USUAL, ';', '\t', '|', HIVE};

    private SeparatorDetector() {}

    /** A separator and a description of the evidence. */
    record Found(char separator, String why) {}

    /**
     * A candidate separator, and how many of the first rows have as many fields as the very first.
     *
     * @param lacksBlanks whether it occurs in them without a blank after it
     */
    private record Candidate(char separator, int fitting, int rows, boolean lacksBlanks) {

        double share() {
            return (double) fitting / rows;
        }
    }

    /** Returns whether a string contains a character that could be detected as the separator. */
    static boolean hasCandidate(String text) {
        for (char separator : KNOWN) {
            if (text.indexOf(separator) >= 0) {
                return true;
            }
        }
        return false;
    }

    static Found find(CsvHead head, CsvDialect dialect) {
        Candidate best = null;
        Candidate other = null;
        for (char separator : KNOWN) {
            List<CsvHead.Row> rows = head.rows(dialect.withMarks(dialect.marks().withSeparator(separator)));
            if (rows.isEmpty() || rows.get(0).count() < 2) {
                continue;
            }
            int first = rows.get(0).count();
            boolean followsProse = best != null && head.isProse(best.separator());
            int fitting = best != null
                            && followsProse
                            && best.lacksBlanks()
                            && dialect.hasHeader()
                            && TrailingSeparators.inAll(rows)
                    ? rows.size()
                    : (int) rows.stream().filter(row -> row.count() == first).count();
            Candidate candidate =
                    new Candidate(separator, fitting, rows.size(), rows.stream().anyMatch(CsvHead.Row::lacksBlanks));
            boolean isBetter = best != null && candidate.share() == best.share() && followsProse;
            if (best == null || isBetter || candidate.share() > best.share()) {
                other = null;
                best = candidate;
            } else if (candidate.share() == best.share()) {
                other = candidate;
            }
        }
        if (best == null || best.fitting() == 1) {
            char behind = behindTitle(head, dialect);
            if (best == null || behind != USUAL) {
                return new Found(behind, behind == USUAL ? "by default" : "below a title");
            }
        }
        if (other != null) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    head.name() + " can be read in two ways: " + DialectDetector.shown(best.separator()) + " and "
                            + DialectDetector.shown(other.separator())
                            + " both split its rows into the same number of fields; choose one with"
                            + " separator(…), or on the command line with --separator");
        }
        return new Found(best.separator(), "in " + best.fitting() + " of the first " + best.rows() + " rows");
    }

    /** Rejects a file that would be read as one column, although a table with another separator follows its title. */
    static void refuseHiddenTable(CsvHead head, CsvDialect dialect) {
        for (char separator : KNOWN) {
            List<CsvHead.Row> rows = head.rows(dialect.withMarks(dialect.marks().withSeparator(separator)));
            CsvHead.Row header = separator == USUAL
                    ? null
                    : TitleDetector.irregularHeader(rows).orElse(null);
            if (header != null) {
                throw TitleDetector.refused(
                        head.name() + ": line " + header.line()
                                + " looks like the header of a table with the separator "
                                + DialectDetector.shown(separator) + ". If it is, ",
                        header);
            }
        }
    }

    /** Returns the separator of the rows below a title row without separators, if they start with a header. */
    private static char behindTitle(CsvHead head, CsvDialect dialect) {
        for (char separator : KNOWN) {
            List<CsvHead.Row> rows = head.rows(dialect.withMarks(dialect.marks().withSeparator(separator)));
            if (separator != USUAL && TitleDetector.isAboveHeader(rows)) {
                return separator;
            }
        }
        return USUAL;
    }
}
