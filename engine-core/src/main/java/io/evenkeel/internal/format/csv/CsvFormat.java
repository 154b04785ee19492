package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.text.LineWriter;
import io.evenkeel.internal.format.text.TextCharsets;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.text.Malformed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rows as CSV (RFC 4180, with lines that end at LF): each file begins with the names of the columns. Null is an empty
 * unquoted field, and an empty string is quoted; other fields are quoted only if necessary. Immutable.
 */
public final class CsvFormat<T> implements RowFormat<T> {

    private final @Nullable RowClass type;
    private final FieldReader<T> fields;
    private final TimeFormats times;
    private final CsvQuoting quoting;
    private final boolean header;
    private final String charsetName;
    private final Malformed malformed;

    private CsvFormat(
            @Nullable RowClass type,
            FieldReader<T> fields,
            TimeFormats times,
            CsvQuoting quoting,
            boolean header,
            String charsetName,
            Malformed malformed) {
        TextCharsets.requireWritable(Charset.forName(charsetName));
        this.type = type;
        this.fields = fields;
        this.times = times;
        this.quoting = quoting;
        this.header = header;
        this.charsetName = charsetName;
        this.malformed = malformed;
    }

    /** Returns the format for records of a class, with a column for each component that is not excluded. */
    public static <T> CsvFormat<T> ofRecords(Class<T> type, List<String> leftOut, CsvWriteOptions look) {
        return ofRecords(RowClass.of(type), leftOut, look);
    }

    /** Returns the same format for rows that are already described. */
    public static <T> CsvFormat<T> ofRecords(RowClass type, List<String> leftOut, CsvWriteOptions look) {
        DataFormat.CSV.requireWritable(type, leftOut);
        return of(type, FieldReader.without(new FieldReader.OfRecords<>(type), leftOut), look);
    }

    /** Returns the format for lists and arrays (by index) and maps (by name), without the excluded columns. */
    public static <T> CsvFormat<T> ofRows(List<String> columns, List<String> leftOut, CsvWriteOptions look) {
        return of(null, FieldReader.without(new FieldReader.OfRows<>(columns), leftOut), look);
    }

    private static <T> CsvFormat<T> of(@Nullable RowClass type, FieldReader<T> fields, CsvWriteOptions look) {
        return new CsvFormat<>(
                type,
                fields,
                look.times(),
                new CsvQuoting(look.separator(), look.isSparkCompatible(), look.isSpreadsheetSafe()),
                look.header(),
                look.charset().name(),
                look.malformed());
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.ofNullable(type);
    }

    @Override
    public boolean encodesColumns() {
        return true;
    }

    @Override
    public String suffix() {
        return ".csv";
    }

    @Override
    public RowWriter<T> open(OutputStream target, TaskContext context) throws IOException {
        LineWriter lines = new LineWriter(target, Charset.forName(charsetName), malformed);
        CsvRowWriter<T> rows = new CsvRowWriter<>(lines, fields, times, quoting);
        if (header) {
            rows.writeHeader();
        }
        return rows;
    }
}
