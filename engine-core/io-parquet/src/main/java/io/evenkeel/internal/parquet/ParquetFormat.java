package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.NestedProperties;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.parquet.ParquetCompression;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The format that writes records as Parquet files. Immutable.
 *
 * @param type the class or schema of the rows
 * @param rowGroupBytes the approximate size of a row group
 * @param leftOut columns that are not written
 * @param decimals the types that decimals inherit from their source
 */
public record ParquetFormat<R>(
        RowClass type,
        ParquetCompression compression,
        long rowGroupBytes,
        List<String> leftOut,
        boolean sparkCompatible,
        DecimalTypes decimals)
        implements RowFormat<R> {

    /** Writes all columns. */
    ParquetFormat(Class<R> type, ParquetCompression compression, long rowGroupBytes) {
        this(RowClass.of(type), compression, rowGroupBytes, List.of(), false, DecimalTypes.NONE);
    }

    /** Rejects a class that is not a row class, or has a property that Parquet cannot store. */
    public ParquetFormat {
        DataFormat.PARQUET.requireWritable(type, leftOut);
        columnsOf(type, leftOut, new WriteTypes(sparkCompatible, decimals));
    }

    private static RecordWriting columnsOf(RowClass type, List<String> leftOut, WriteTypes types) {
        try {
            return RecordWriting.of(type, leftOut, "row", "", types);
        } catch (BadValueException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, type.title() + ": " + e.reason(), e);
        }
    }

    @Override
    public RowFormat<R> withDecimalTypes(Supplier<DecimalTypes> types) {
        WriteTypes columns = new WriteTypes(sparkCompatible, decimals);
        columnsOf(type, leftOut, columns);
        return columns.hasUndeclaredDecimals()
                ? new ParquetFormat<>(type, compression, rowGroupBytes, leftOut, sparkCompatible, types.get())
                : this;
    }

    @Override
    public boolean hasInstantColumns() {
        return new NestedProperties(type).has(Instant.class);
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.of(type);
    }

    @Override
    public boolean encodesColumns() {
        return true;
    }

    @Override
    public String suffix() {
        return ".parquet";
    }

    @Override
    public RowWriter<R> open(OutputStream target, TaskContext context) throws IOException {
        return open(target);
    }

    RowWriter<R> open(OutputStream target) throws IOException {
        WriteTypes types = new WriteTypes(sparkCompatible, decimals);
        return ParquetRowWriter.open(columnsOf(type, leftOut, types), types, compression, rowGroupBytes, target);
    }
}
