package io.evenkeel.avro;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.file.ColumnFormat;
import io.evenkeel.internal.format.file.ColumnPath;
import io.evenkeel.internal.format.file.ColumnSink;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.inspect.InputFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.file.DataFileConstants;
import org.jspecify.annotations.Nullable;

/** Reads Avro files for the command-line tools. Thread-safe. */
public final class AvroColumnFormat implements ColumnFormat, InputFormat {

    /** Creates the format; called by the service loader. */
    public AvroColumnFormat() {}

    @Override
    public String name() {
        return "avro";
    }

    @Override
    public Dataset<Row> read(EngineSession session, String path) {
        return AvroFiles.read(session, path).records();
    }

    @Override
    public boolean matches(String path) {
        return FileKind.AVRO.isKindOfInput(path);
    }

    @Override
    public String title() {
        return "Avro";
    }

    @Override
    public boolean begins(byte[] head) {
        int length = DataFileConstants.MAGIC.length;
        return head.length >= length && Arrays.equals(head, 0, length, DataFileConstants.MAGIC, 0, length);
    }

    @Override
    public void read(FilePiece file, @Nullable String column, ColumnSink values) throws IOException {
        Headers header = new Headers(List.of(file), null);
        ColumnPath path = column == null ? null : ColumnPath.of(column, header.names(), file.name());
        RowClass first = RowClass.of(
                header.scalarSchema(List.of(path == null ? header.names().get(0) : path.column())));
        AvroRows lists =
                new AvroRows(first, AvroRows.Form.LISTS, null, null, header.commonTypes(first, AvroRows.Form.LISTS));
        try (AvroRecords<List<Object>> rows = new AvroRecords<>(lists, List.of(file), bytes -> {})) {
            rows.forEachRemaining(row -> values.accept(path == null ? null : path.valueIn(row.get(0))));
        }
    }
}
