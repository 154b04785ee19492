package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.format.text.LineWriter;
import io.evenkeel.internal.format.text.WordText;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.internal.vector.Dictionary;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes the lines of one JSON file. Values in columns that need no escapes are copied or formatted as bytes. Confined to the task's thread. */
final class JsonRowWriter<T> implements RowWriter<T> {
    private final JsonFormat<T> format;
    private final LineWriter lines;
    private final ValueWriter values;
    private final boolean hasIsoTimes;
    private final @Nullable RowClass declared;
    private final StringWriter text = new StringWriter();
    private final JsonGenerator json =
            JsonFactory.builder().rootValueSeparator("").build().createGenerator(ObjectWriteContext.empty(), text);
    private final ByteWriter line = new ByteWriter(0);
    private final boolean[] escapedBytes = new boolean[1 << Byte.SIZE];

    /** The fields of the last rows that came in columns, and their class. */
    private List<Field> fields = List.of();

    private Class<?> fieldsType = Object.class;

    /** @param prefix what precedes the value: a brace or comma, the name and a colon */
    @SuppressWarnings("ArrayRecordComponent") // never changed
    private record Field(byte[] prefix, ValueType type, FieldValues values) {}

    JsonRowWriter(LineWriter lines, JsonFormat<T> format) {
        this.format = format;
        this.lines = lines;
        this.hasIsoTimes = format.times().isDefault();
        this.values = new ValueWriter(format.times());
        this.declared = format.type() == null ? null : RowClass.of(format.type());
        Arrays.fill(escapedBytes, 0, ' ', true);
        escapedBytes['"'] = true;
        escapedBytes['\\'] = true;
    }

    @Override
    public void write(T row) throws IOException {
        if (row == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "row " + lines.lines() + " of the partition is null, which cannot be written as a JSON line");
        }
        values.writeRow(row, declared, format.leftOut(), json);
        lines.write(takeText());
    }

    private String takeText() {
        json.flush();
        String taken = text.toString();
        text.getBuffer().setLength(0);
        return taken;
    }

    @Override
    public void writeAll(SelectedRows batch) throws IOException, FailedRowException {
        if (batch.type() != fieldsType) {
            fieldsType = batch.type();
            fields = fieldsOf(fieldsType);
        }
        if (fields.isEmpty()) {
            RowWriter.super.writeAll(batch);
            return;
        }
        fields.forEach(field -> field.values.load(batch));
        for (int row = 0; row < batch.size(); row++) {
            try {
                writeRow(row);
            } catch (RuntimeException e) {
                throw batch.failed(row, e);
            }
        }
    }

    /** Returns no fields if such rows have to be written as objects. */
    private List<Field> fieldsOf(Class<?> type) {
        Optional<RowClass> rowClass = declared != null ? Optional.of(declared) : values.rowClass(type);
        List<Field> all = new ArrayList<>();
        for (Property property : rowClass.map(RowClass::properties).orElse(List.of())) {
            if (property.isOf(type) && !format.leftOut().contains(property.column())) {
                json.writeString(property.column());
                ByteWriter prefix = new ByteWriter(0);
                Utf8Strings.encode((all.isEmpty() ? "{" : ",") + takeText() + ":", prefix);
                all.add(new Field(prefix.toByteArray(), property.type(), new FieldValues(property)));
            }
        }
        return all;
    }

    private void writeRow(int row) throws IOException {
        line.reset();
        for (Field field : fields) {
            line.writeBytes(field.prefix, 0, field.prefix.length);
            int start = line.position();
            if (!appendWords(field.values, row)) {
                line.truncate(start);
                values.write(field.values.value(row), field.type, json);
                Utf8Strings.encode(takeText(), line);
            }
        }
        line.writeByte('}');
        lines.write(line);
    }

    private boolean appendWords(FieldValues column, int row) {
        ScalarType type = column.wordType();
        if (type == null) {
            return false;
        } else if (column.isNull(row)) {
            Utf8Strings.encode("null", line);
            return true;
        } else if (WordText.isNumber(type)) {
            return WordText.append(type, column.first(row), column.second(row), line);
        }
        line.writeByte('"');
        Dictionary strings = column.strings();
        boolean isDone = strings != null
                ? WordText.appendPlain(strings, (int) column.first(row), escapedBytes, line)
                : hasIsoTimes && WordText.append(type, column.first(row), column.second(row), line);
        line.writeByte('"');
        return isDone;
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
