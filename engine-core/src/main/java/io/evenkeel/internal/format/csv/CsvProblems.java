package io.evenkeel.internal.format.csv;

import io.evenkeel.config.ByteSize;
import io.evenkeel.internal.format.file.HeapLimit;

/** Describes what is wrong with the syntax of a row, and which option reads it. Stateless. */
final class CsvProblems {

    private static final String WITHOUT_QUOTES =
            "if quotes are ordinary characters, use withoutQuotes(), or on the command line --quote none";

    static final String NOT_CLOSED = "a quote is not closed; " + WITHOUT_QUOTES;

    static final String TEXT_AFTER_QUOTE = "text follows a closing quote; " + WITHOUT_QUOTES;

    static final String TEXT_AFTER_ESCAPED_QUOTE =
            "a quote follows a backslash and is followed by text; if backslashes escape"
                    + " quotes, use escape('\\\\'), or on the command line --escape '\\'";

    static final String COMMENT_OPTION = "comment('#'), or on the command line --comment '#'";

    private CsvProblems() {}

    /** @param mayBeComment whether the row starts with {@code #} */
    static String fieldCount(int count, int columns, boolean mayBeComment) {
        return "it has " + count + (count == 1 ? " field" : " fields") + " instead of " + columns
                + (mayBeComment ? "; if it is a comment, use " + COMMENT_OPTION : "")
                + (count < columns
                        ? "; if empty fields may be missing at the end of a row, use"
                                + " fillShortRows(), or on the command line --short-rows fill"
                        : "");
    }

    /** @param isQuoted whether the limit was reached inside quotes */
    static String tooLong(boolean isQuoted, CsvOptions options) {
        ByteSize limit = new ByteSize(options.maxRowBytes());
        return (isQuoted
                        ? "a quote is not closed within the next " + limit + "; fix it, or " + WITHOUT_QUOTES
                                + "; if this length is expected, "
                        : "the row is longer than " + limit + "; if this length is expected, ")
                + options.raisingRowLength(options.maxRowBytes());
    }

    static String tooManyFields(int limit) {
        return "the row has more than " + limit + " fields; if this length is expected, " + HeapLimit.REMEDY;
    }
}
