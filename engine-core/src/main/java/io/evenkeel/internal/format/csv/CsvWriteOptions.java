package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The options for writing CSV. Immutable.
 *
 * @param separator the field delimiter
 * @param header whether each file begins with the names of the columns
 * @param charset UTF-8, ISO-8859-1 or US-ASCII
 * @param malformed the handling of unmappable characters
 * @param isSparkCompatible whether quotes are escaped with backslashes, and line breaks in fields are rejected
 * @param isSpreadsheetSafe whether fields that a spreadsheet would evaluate get a leading apostrophe
 * @param times how dates and timestamps are written
 */
public record CsvWriteOptions(
        char separator,
        boolean header,
        Charset charset,
        Malformed malformed,
        boolean isSparkCompatible,
        boolean isSpreadsheetSafe,
        TimeFormats times) {

    /** Rejects separators that would make the output ambiguous. */
    public CsvWriteOptions {
        if (separator >= 0x80 || separator == '"' || separator == '\n' || separator == '\r') {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a separator must be an ASCII character other than a quote or a line break, not '" + separator
                            + "'");
        }
    }

    /** Returns the defaults: commas, a header, UTF-8. */
    public static CsvWriteOptions of(Malformed malformed) {
        return new CsvWriteOptions(',', true, StandardCharsets.UTF_8, malformed, false, false, TimeFormats.NONE);
    }

    public CsvWriteOptions withSeparator(char changed) {
        return new CsvWriteOptions(changed, header, charset, malformed, isSparkCompatible, isSpreadsheetSafe, times);
    }

    public CsvWriteOptions withHeader(boolean changed) {
        return new CsvWriteOptions(separator, changed, charset, malformed, isSparkCompatible, isSpreadsheetSafe, times);
    }

    public CsvWriteOptions withCharset(Charset changed) {
        return new CsvWriteOptions(separator, header, changed, malformed, isSparkCompatible, isSpreadsheetSafe, times);
    }

    public CsvWriteOptions withMalformed(Malformed changed) {
        return new CsvWriteOptions(separator, header, charset, changed, isSparkCompatible, isSpreadsheetSafe, times);
    }

    public CsvWriteOptions sparkCompatible() {
        return new CsvWriteOptions(separator, header, charset, malformed, true, isSpreadsheetSafe, times);
    }

    public CsvWriteOptions spreadsheetSafe() {
        return new CsvWriteOptions(separator, header, charset, malformed, isSparkCompatible, true, times);
    }

    public CsvWriteOptions withTimes(TimeFormats changed) {
        return new CsvWriteOptions(
                separator, header, charset, malformed, isSparkCompatible, isSpreadsheetSafe, changed);
    }
}
