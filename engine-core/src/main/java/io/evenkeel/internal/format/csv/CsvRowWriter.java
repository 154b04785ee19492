package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.format.text.ByteEscapes;
import io.evenkeel.internal.format.text.LineWriter;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.WordText;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.ScalarText;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.vector.Dictionary;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the lines of one CSV file. Most values in columns are copied or formatted as bytes. Confined to the task's thread. */
final class CsvRowWriter<T> implements RowWriter<T> {
    private final LineWriter lines;
    private final List<String> columns;
    private final FieldReader.Opened<T> fields;
    private final List<Property> properties;
    private final List<FieldValues> values;
    private final CsvQuoting quoting;

    private final TimeFormats times;
    private final ByteEscapes specialBytes;
    private final ByteWriter line = new ByteWriter(0);

    /** Whether the first column name lacks the characters of which each date, time and UUID has one. */
    private final boolean isFirstNameWord;

    private long rows;

    /** False while the header is written. */
    private boolean isData;

    /** Whether the line has only nulls and blank values so far. */
    private boolean isFirstValue = true;

    CsvRowWriter(LineWriter lines, FieldReader<T> reader, TimeFormats times, CsvQuoting quoting) {
        this.times = times;
        this.lines = lines;
        this.columns = reader.columns();
        this.fields = reader.open();
        this.properties = quoting.isSimple() ? reader.properties() : List.of();
        this.values = properties.stream().map(FieldValues::new).toList();
        this.quoting = quoting;
        this.isFirstNameWord = columns.stream().limit(1).noneMatch(name -> name.contains("-") || name.contains(":"));

        this.specialBytes = quoting.specialBytes();
    }

    void writeHeader() throws IOException {
        writeFields(columns.toArray());
    }

    @Override
    public void write(T row) throws IOException {
        if (row == null) {
            throw refused("is null, which a CSV file can't hold");
        }
        isData = true;
        writeFields(fields.read(row));
        rows++;
    }

    private void writeFields(@Nullable Object[] all) throws IOException {
        for (int column = 0; column < all.length; column++) {
            startField(column);
            append(all[column], column);
        }
        endLine();
    }

    @Override
    public void writeAll(SelectedRows batch) throws IOException, FailedRowException {
        if (properties.isEmpty() || !batch.has(properties.get(0))) {
            RowWriter.super.writeAll(batch);
            return;
        }
        isData = true;
        values.forEach(column -> column.load(batch));
        for (int row = 0; row < batch.size(); row++) {
            try {
                writeRow(row);
            } catch (RuntimeException e) {
                throw batch.failed(row, e);
            }
        }
    }

    private void writeRow(int row) throws IOException {
        for (int column = 0; column < values.size(); column++) {
            startField(column);
            if (!appendWords(values.get(column), row)) {
                append(values.get(column).value(row), column);
            }
        }
        endLine();
        rows++;
    }

    private boolean appendWords(FieldValues column, int row) {
        ScalarType type = column.wordType();
        if (type == null || column.isNull(row)) {
            return type != null;
        } else if (!times.keeps(type) || (isFirstValue && !WordText.isNumber(type) && !startsSafely(column, row))) {
            return false;
        }
        Dictionary strings = column.strings();
        int id = (int) column.first(row);
        boolean isDone = strings == null
                ? WordText.append(type, column.first(row), column.second(row), line)
                : appendString(strings.array(), strings.start(id), strings.length(id));
        isFirstValue &= !isDone;
        return isDone;
    }

    /** Returns whether the first value of a row shows that it is not blank, a comment, a total or a copy of the header. */
    private boolean startsSafely(FieldValues column, int row) {
        Dictionary strings = column.strings();
        if (strings == null) {
            return isFirstNameWord && column.wordType() != ScalarType.BOOLEAN;
        }
        int id = (int) column.first(row);
        int first = strings.length(id) == 0 ? 0 : strings.array()[strings.start(id)];
        return columns.size() > 1
                && rows > 0
                && first > '#'
                && !TableEnd.mayStartTotal((char) first)
                && columns.get(0).indexOf(first) != 0;
    }

    private boolean appendString(byte[] bytes, int start, int length) {
        if (length == 0 || bytes[start] == ' ') {
            return false;
        } else if (!specialBytes.isPlain(bytes, start, start + length)) {
            return specialBytes.appendQuoted(bytes, start, start + length, line);
        }
        line.writeBytes(bytes, start, length);
        return true;
    }

    private void startField(int column) {
        if (column > 0) {
            line.writeByte(quoting.separator());
        }
    }

    private void endLine() throws IOException {
        lines.write(line);
        line.reset();
        isFirstValue = true;
    }

    private void append(@Nullable Object given, int column) {
        Object stored = given instanceof String || given instanceof Number ? given : TypeMapping.storedForm(given);
        if (stored == null) {
            return;
        }
        Object value = times.format(stored);
        boolean mayBePlain =
                quoting.isSimple() && !(value instanceof String) && (!isFirstValue || value instanceof Number);
        if (mayBePlain && WordText.append(value, line)) {
            isFirstValue = false;
            return;
        }
        String text = text(value, column);
        boolean forcesQuotes = (!isData && MissingHeader.looksLikeValue(text))
                || (isFirstValue && !(value instanceof Number) && couldBeMisread(text, column));
        Utf8Strings.encode(quoting.quoted(text, line.position() == 0, forcesQuotes), line);
        isFirstValue &= text.isBlank();
    }

    /**
     * Returns whether the reader's detection could take a row that starts with this value for something other than
     * data.
     */
    private boolean couldBeMisread(String text, int column) {
        if (text.isEmpty()) {
            return false;
        }
        return (columns.size() == 1 && SeparatorDetector.hasCandidate(text))
                || (isData && rows == 0 && CsvHeader.isDashes(text))
                || (isData && column == 0 && columns.size() > 1 && text.equals(columns.get(0)))
                || (isData && columns.size() > 1 && TableEnd.isTotalTitle(text));
    }

    private String text(Object value, int column) {
        Optional<String> text = ScalarText.of(value);
        if (text.isEmpty()) {
            throw refused("has a " + value.getClass().getTypeName() + " in column '" + columns.get(column)
                    + "', which CSV cannot represent");
        }
        if (quoting.breaksRow(text.get())) {
            throw refused("has a line break in column '" + columns.get(column)
                    + "', where Spark's default reader would end the row; write without sparkCompatible()"
                    + " and read with the options multiLine=true and escape='\"', or write Parquet");
        }
        return text.get();
    }

    private EngineException refused(String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, "row " + rows + " of the partition " + reason);
    }

    @Override
    public void finish() throws IOException {
        lines.finish();
    }

    @Override
    public long repaired() {
        return lines.repairedLines();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
