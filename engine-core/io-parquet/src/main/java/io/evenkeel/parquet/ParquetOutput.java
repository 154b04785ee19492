package io.evenkeel.parquet;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.record.DecimalTypes;
import java.util.List;

/** Says how Parquet files are written; ends with {@link #saveRecords}. Immutable: each call gives a new one. */
public final class ParquetOutput<R> {

    private static final ByteSize ROW_GROUP = ByteSize.ofMib(32);
    private static final long MIN_ROW_GROUP_BYTES = 1 << 10;

    private final Dataset<R> rows;
    private final String directory;
    private final SaveMode mode;
    private final ParquetCompression compression;
    private final ByteSize rowGroup;
    private final List<String> partitionColumns;
    private final boolean sparkCompatible;

    ParquetOutput(Dataset<R> rows, String directory) {
        this(rows, directory, SaveMode.ERROR_IF_EXISTS, ParquetCompression.SNAPPY, ROW_GROUP, List.of(), false);
    }

    private ParquetOutput(
            Dataset<R> rows,
            String directory,
            SaveMode mode,
            ParquetCompression compression,
            ByteSize rowGroup,
            List<String> partitionColumns,
            boolean sparkCompatible) {
        this.sparkCompatible = sparkCompatible;
        this.rows = rows;
        this.directory = directory;
        this.mode = mode;
        this.compression = compression;
        this.rowGroup = rowGroup;
        this.partitionColumns = partitionColumns;
    }

    /** What happens to a directory that exists; by default it is an error. */
    public ParquetOutput<R> mode(SaveMode chosen) {
        return new ParquetOutput<>(rows, directory, chosen, compression, rowGroup, partitionColumns, sparkCompatible);
    }

    /** Short for {@link #mode} with {@link SaveMode#OVERWRITE}, or with {@link SaveMode#ERROR_IF_EXISTS} if false. */
    public ParquetOutput<R> overwrite(boolean replace) {
        return mode(replace ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS);
    }

    /**
     * Writes the values of these columns into the paths of the files and not into these, as Spark and Hive do: {@code
     * dt=2026-12-01/country=DE/part-00000}. Rows are sorted by them, so that there are few files, and one at a time is open in a
     * task. {@link ParquetInput} reads the columns again from the directory.
     */
    public ParquetOutput<R> partitionBy(String... columns) {
        return new ParquetOutput<>(rows, directory, mode, compression, rowGroup, List.of(columns), sparkCompatible);
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return rows.explainSave(partitionColumns);
    }

    /** Writes {@code UUID} and {@code LocalTime} as strings, because Spark rejects their Parquet types. */
    public ParquetOutput<R> sparkCompatible() {
        return new ParquetOutput<>(rows, directory, mode, compression, rowGroup, partitionColumns, true);
    }

    /** How the pages of columns are packed; by Snappy unless said. */
    public ParquetOutput<R> compression(ParquetCompression chosen) {
        return new ParquetOutput<>(rows, directory, mode, chosen, rowGroup, partitionColumns, sparkCompatible);
    }

    /**
     * About how many bytes of rows a row group holds, encoded and not yet packed; 32 MB unless said. A task holds one row
     * group in memory, both when it writes and when it reads.
     *
     * @throws EngineException if it is below 1 KB
     */
    public ParquetOutput<R> rowGroupSize(ByteSize size) {
        if (size.bytes() < MIN_ROW_GROUP_BYTES) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "row groups have at least 1 KB, not " + size);
        }
        return new ParquetOutput<>(rows, directory, mode, compression, size, partitionColumns, sparkCompatible);
    }

    /**
     * Runs the job. The directory is complete when it holds {@code _SUCCESS}; a job that fails leaves nothing, and what
     * it would have replaced stays as it was.
     *
     * @param type the class of the rows: a record, a JavaBean or another row class, with a column for each property
     * @throws EngineException if the class has a component that Parquet has no column for, or the job fails
     */
    public void saveRecords(Class<R> type) {
        ParquetFormat<R> format = new ParquetFormat<>(
                type, compression, rowGroup.bytes(), partitionColumns, sparkCompatible, DecimalTypes.NONE);
        rows.saveFiles(directory, format, partitionColumns, mode);
    }
}
