package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.text.TextDialect;
import java.io.Serializable;
import java.util.Set;

/**
 * The dialect of one CSV file, which the parser uses unchanged. Immutable.
 *
 * @param text charset and byte order mark
 * @param marks the delimiter, quote, escape and comment characters
 * @param linesAbove the number of lines above the header, or above the first row
 * @param hasHeader whether the first row after them names the columns
 * @param endsWithSeparator whether each row but the header has a separator after its last field
 * @param nullWords the unquoted fields that are null, besides empty ones
 * @param values the evidence on the notation of numbers and dates
 */
record CsvDialect(
        TextDialect text,
        CsvMarks marks,
        int linesAbove,
        boolean hasHeader,
        boolean endsWithSeparator,
        Set<String> nullWords,
        ValueEvidence values)
        implements Serializable {

    CsvDialect withMarks(CsvMarks changed) {
        return new CsvDialect(text, changed, linesAbove, hasHeader, endsWithSeparator, nullWords, values);
    }

    CsvDialect withLinesAbove(int changed) {
        return new CsvDialect(text, marks, changed, hasHeader, endsWithSeparator, nullWords, values);
    }

    CsvDialect withValues(ValueEvidence changed, boolean rowsEndWithSeparator) {
        return new CsvDialect(text, marks, linesAbove, hasHeader, rowsEndWithSeparator, nullWords, changed);
    }

    /** Returns the dialect for a range that does not start at the beginning of the file. */
    CsvDialect insideOfFile() {
        return new CsvDialect(text.insideOfFile(), marks, 0, hasHeader, endsWithSeparator, nullWords, values);
    }
}
