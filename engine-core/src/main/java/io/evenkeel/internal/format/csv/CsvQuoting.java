package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.text.ByteEscapes;
import java.io.Serializable;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Quotes and escapes the fields of written CSV. Immutable.
 *
 * @param isSparkCompatible whether a backslash escapes quotes and backslashes, instead of doubling quotes
 * @param isSpreadsheetSafe whether fields that a spreadsheet would evaluate get a leading apostrophe
 */
record CsvQuoting(char separator, boolean isSparkCompatible, boolean isSpreadsheetSafe) implements Serializable {

    private static final int BYTE_ORDER_MARK_START = 0xEF;
    private static final String FORMULA_STARTS = "=+-@\t\r";

    /** Digits may be grouped, and the decimal mark may be a comma. */
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-[.,]?[0-9][0-9.,]*+(?:[eE][-+]?[0-9]+)?");

    /** Returns whether the reader that the output is meant for would split the row at this field. */
    boolean breaksRow(String text) {
        return isSparkCompatible && (text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0);
    }

    /** Returns whether numbers and dates never need quotes, and other fields only for {@link #specialBytes} or their start. */
    boolean isSimple() {
        return !isSpreadsheetSafe && ",;|\t".indexOf(separator) >= 0;
    }

    /** Returns the bytes for which a field may need quotes, if the quoting {@link #isSimple}. Those with a replacement always do. */
    ByteEscapes specialBytes() {
        String special = separator + "\"\n\r\\" + (char) BYTE_ORDER_MARK_START;
        return new ByteEscapes(
                value -> special.indexOf(value) >= 0,
                Map.of(separator, String.valueOf(separator), '"', isSparkCompatible ? "\\\"" : "\"\""));
    }

    /** Returns a field, in quotes if it could not be read back without them, or if the caller forces them. */
    String quoted(String text, boolean startsLine, boolean forcesQuotes) {
        boolean isFormula = isSpreadsheetSafe && isFormula(text);
        // Readers that detect comments, such as DuckDB's, would drop the line.
        boolean startsComment = startsLine && text.startsWith("#");
        if (!forcesQuotes && !isFormula && !startsComment && !needsQuotes(text)) {
            return text;
        }
        StringBuilder line = new StringBuilder();
        line.append(isFormula ? "\"'" : "\"");
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '"' || (isSparkCompatible && character == '\\')) {
                line.append(isSparkCompatible ? '\\' : '"');
            }
            line.append(character);
        }
        return line.append('"').toString();
    }

    private static boolean isFormula(String text) {
        return !text.isEmpty()
                && FORMULA_STARTS.indexOf(text.charAt(0)) >= 0
                && !NEGATIVE_NUMBER.matcher(text).matches();
    }

    private boolean needsQuotes(String text) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == separator || character == '"' || character == '\n' || character == '\r') {
                return true;
            }
        }
        return text.isEmpty()
                || text.charAt(0) == ' '
                || text.charAt(0) == '\uFEFF'
                || text.equals("\\N")
                || (isSparkCompatible && text.indexOf('\\') >= 0)
                || (isSpreadsheetSafe && hasOtherSeparator(text));
    }

    /** Spreadsheets may split at these too, which would start a new cell inside the field. */
    private static boolean hasOtherSeparator(String text) {
        return text.indexOf(',') >= 0 || text.indexOf(';') >= 0 || text.indexOf('\t') >= 0;
    }
}
