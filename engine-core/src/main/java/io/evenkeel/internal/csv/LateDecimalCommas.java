package io.evenkeel.internal.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.text.ColumnEvidence;
import io.evenkeel.internal.text.MalformedLineException;
import io.evenkeel.internal.text.ValueSpelling;
import java.io.IOException;
import java.util.BitSet;

/**
 * Checks decimal commas in columns whose first rows showed no decimal mark. There {@code 1.250} is read as 1.25, which
 * a decimal comma contradicts. The fast paths do not notice such values, and other tasks may read them, so the first
 * decimal comma of a column starts a search for them. Confined to one thread.
 */
final class LateDecimalCommas {

    /** Every task of a file may search it, so the search is limited. */
    private static final long MAX_SEARCHED_BYTES = 64 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    private final CsvFile file;
    private final CsvOptions options;
    private final BitSet searched = new BitSet();

    LateDecimalCommas(CsvFile file, CsvOptions options) {
        this.file = file;
        this.options = options;
    }

    /**
     * Checks a number.
     *
     * @throws EngineException if it has a decimal comma, and another value of its column is read with a decimal point
     */
    void check(int column, ValueSpelling spelling, String text, long line) {
        if (searched.get(column) || !spelling.isUndetectedComma(text)) {
            return;
        }
        String name = file.text().piece().name();
        try (CsvParser parser =
                CsvParser.atStart(name, file.open(0, options, BUFFER_BYTES), file.dialect(), options, BUFFER_BYTES)) {
            long end = Math.min(file.end(), MAX_SEARCHED_BYTES);
            while (parser.position() < end && parser.advance()) {
                String value = parser.position() > file.header().bytes() ? valueOf(parser, column) : "";
                if (ColumnEvidence.isAmbiguousPoint(value)) {
                    throw new EngineException(
                            ErrorCode.MALFORMED_INPUT,
                            name + ": line " + line + ", column '"
                                    + file.header().names().get(column) + "': '" + text
                                    + "' has a decimal comma, but '" + value + "' in line " + parser.line()
                                    + " is read with a decimal point; set decimalMark(',') or ('.'), or --decimal");
                }
            }
        } catch (IOException e) {
            throw file.text().piece().failed(0, e);
        }
        searched.set(column);
    }

    /** Returns the empty string for null and for bad rows, which their tasks report. */
    private static String valueOf(CsvParser parser, int column) {
        try {
            String text = parser.problem().isEmpty() && column < parser.fields() ? parser.text(column) : null;
            return text == null ? "" : text;
        } catch (MalformedLineException e) {
            return "";
        }
    }
}
