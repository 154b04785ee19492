package io.evenkeel.avro;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;

/**
 * The format that writes rows as Avro container files. Immutable.
 *
 * @param columns the types of the properties
 * @param leftOut columns that are not written
 */
record AvroFormat<R>(RowClass rows, TableType.Struct columns, List<String> leftOut, AvroCompression compression)
        implements RowFormat<R> {

    /** Rejects a name or type that Avro cannot store. */
    AvroFormat {
        try {
            ValueWriter.ofRow(rows, columns, leftOut, "");
        } catch (FieldException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, rows.title() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String suffix() {
        return ".avro";
    }

    @Override
    public RowWriter<R> open(OutputStream target, TaskContext context) throws IOException {
        ValueWriter row = ValueWriter.ofRow(rows, columns, leftOut, "");
        DataFileWriter<Object> file = new DataFileWriter<>(new GenericDatumWriter<>());
        try {
            // Spark 3 rejects dates before 1582 unless the file names a version with today's calendar.
            file.setCodec(compression.codec())
                    .setMeta("org.apache.spark.version", "3.1.0")
                    .create(row.schema(), target);
        } catch (IOException | RuntimeException e) {
            Closing.after(e, target);
            throw e;
        }
        return new RowWriter<>() {
            @Override
            public void write(R value) throws IOException {
                try {
                    if (value == null) {
                        throw new FieldException("", "an Avro row must be a record, but this one is null");
                    }
                    file.append(row.datum().apply(value));
                } catch (FieldException e) {
                    throw new EngineException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
                }
            }

            @Override
            public void finish() throws IOException {
                file.flush();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
