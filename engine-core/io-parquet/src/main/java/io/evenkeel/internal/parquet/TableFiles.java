package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.List;

/** The Parquet reader and writer as the modules for Iceberg and Delta Lake use them. Stateless. */
public final class TableFiles {

    /** The compressed size from which it pays to determine the used columns before reading any. */
    private static final long MANY_BYTES = 1 << 18;

    private TableFiles() {}

    /** Checks that rows can be read from a table, and returns the types of the columns that decimals are read from. */
    public static DecimalTypes check(String table, TableRows rows) {
        try {
            GroupReading reading = TableBinding.ofSchema(rows);
            StoredDecimals decimals = new StoredDecimals();
            RowClass rowClass = rows.rowClass();
            if (rowClass != null) {
                decimals.add(rowClass.valueType(), reading, List.of());
            }
            return decimals.result();
        } catch (BadValueException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, table + ": " + e.reason(), e);
        }
    }

    /** Checks that rows can be written to a table. */
    public static void check(String table, DataFileFormat format) {
        try {
            new TableWriting().row(format);
        } catch (BadValueException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, table + ": " + e.reason(), e);
        }
    }

    /** Opens the rows of some files, which are read in column batches if their class allows it. */
    public static <R> Records<R> open(TableRows rows, List<TableFile> files, TaskContext context) {
        RowClass rowClass = rows.rowClass();
        RowShape<R> shape =
                rowClass != null ? new RowShape.OfRecords<>(rowClass) : new BoundShape<>(TableBinding.ofSchema(rows));
        long bytes = files.stream().mapToLong(file -> file.end() - file.start()).sum();
        return new ParquetRecords<>(shape, new TableParts(rows, files), bytes >= MANY_BYTES, false, context);
    }

    /** Opens the rows of a file as lists of values, with their positions. */
    public static PositionedRows scan(TableRows rows, TableFile file) {
        return new TablePositions(new TableParts(rows, List.of(file)));
    }

    /** Starts a data file. */
    public static DataFileWriter create(DataFileFormat format, String location) throws IOException {
        return TableFileWriter.create(format, location);
    }
}
