package io.evenkeel.internal.format.csv;

import java.io.Serializable;

/**
 * The single-byte syntax characters of a CSV file. Immutable.
 *
 * @param separator the field delimiter
 * @param quote encloses fields, and is doubled inside; {@link #NONE} for none
 * @param escape precedes a literal quote inside quotes; {@link #NONE} for none
 * @param escapesPlain whether it also escapes separators and line ends in unquoted fields
 * @param hasBlanks whether blanks after a separator belong to it
 * @param comment starts a line that is skipped; {@link #NONE} for none
 */
record CsvMarks(char separator, char quote, char escape, boolean escapesPlain, boolean hasBlanks, char comment)
        implements Serializable {

    /** Marks the absence of a quote, escape or comment character. */
    static final char NONE = 0;

    CsvMarks withSeparator(char changed) {
        return new CsvMarks(changed, quote, escape, escapesPlain, hasBlanks, comment);
    }

    CsvMarks withEscape(char changed, boolean alsoPlain) {
        return new CsvMarks(separator, quote, changed, alsoPlain, hasBlanks, comment);
    }

    CsvMarks withBlanks() {
        return new CsvMarks(separator, quote, escape, escapesPlain, true, comment);
    }
}
