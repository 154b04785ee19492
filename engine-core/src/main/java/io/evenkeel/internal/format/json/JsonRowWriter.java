package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.format.text.LineWriter;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the lines of one JSON file.  Confined to the task's thread. */
final class JsonRowWriter<T> implements RowWriter<T> {
    private final JsonFormat<T> format;
    private final LineWriter lines;
    private final ValueWriter values;

    private final @Nullable RowClass declared;
    private final JsonLine line;

    /** The fields of each class of rows. Of rows with a schema, only those of the last one are kept. */
    private final Map<Class<?>, Layout> layouts = new HashMap<>();

    private record Layout(RowClass rows, JsonLine.Fields fields) {}

    JsonRowWriter(LineWriter lines, JsonFormat<T> format) {
        this.format = format;
        this.lines = lines;

        this.values = new ValueWriter(format.times());
        this.declared = format.type() == null ? null : RowClass.of(format.type());
        this.line = new JsonLine(format.times(), values);
    }

    @Override
    public void write(T row) throws IOException {
        if (row == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "row " + lines.lines() + " of the partition is null, which cannot be written as a JSON line");
        }
        RowClass rowClass = classOf(row);
        if (rowClass == null) {
            line.generate(json -> values.writeRow(row, format.leftOut(), json));
        } else {
            fieldsOf(rowClass).appendObject(row, 0);
        }
        endLine();
    }

    @Override
    public void writeAll(SelectedRows batch) throws IOException, FailedRowException {
        RowClass rowClass = classOf(batch.row(0));
        if (rowClass == null || rowClass.type() != batch.type()) {
            RowWriter.super.writeAll(batch);
            return;
        }
        JsonLine.Fields fields = fieldsOf(rowClass);
        fields.load(batch);
        for (int row = 0; row < batch.size(); row++) {
            try {
                fields.appendRow(row);
                endLine();
            } catch (RuntimeException e) {
                throw batch.failed(row, e);
            }
        }
    }

    private @Nullable RowClass classOf(Object row) {
        return declared != null ? declared : values.runtimeClass(row).orElse(null);
    }

    private JsonLine.Fields fieldsOf(RowClass rows) {
        Layout known = layouts.get(rows.type());
        if (known == null || known.rows() != rows) {
            List<Property> written = rows.properties().stream()
                    .filter(property -> !format.leftOut().contains(property.column()))
                    .toList();
            known = new Layout(rows, line.new Fields(written));
            layouts.put(rows.type(), known);
        }
        return known.fields();
    }

    private void endLine() throws IOException {
        lines.write(line.bytes());
        line.bytes().reset();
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
