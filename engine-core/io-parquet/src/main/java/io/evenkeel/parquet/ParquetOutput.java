package io.evenkeel.parquet;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.parquet.ParquetFormat;
import io.evenkeel.internal.parquet.WriterPreloader;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.util.List;

/** Writes Parquet files. Set options, then call {@link #saveRecords}. Immutable: each option returns a new writer. */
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

    /** Sets the save mode, which applies if the directory exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public ParquetOutput<R> mode(SaveMode chosen) {
        return new ParquetOutput<>(rows, directory, chosen, compression, rowGroup, partitionColumns, sparkCompatible);
    }

    /**
     * Sets the {@link #mode} to {@link SaveMode#OVERWRITE} if true, and to {@link SaveMode#ERROR_IF_EXISTS} if false.
     */
    public ParquetOutput<R> overwrite(boolean replace) {
        return mode(replace ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS);
    }

    /**
     * Partitions the output by these columns, as Spark and Hive do: their values are stored in the paths instead of in
     * the files, as in {@code dt=2026-12-01/country=DE/part-00000}. Rows are sorted by these columns, so that there are
     * few files and a task has one file open at a time. {@link ParquetInput} restores the columns from the paths.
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

    /** Sets the compression codec of the pages. The default is Snappy. */
    public ParquetOutput<R> compression(ParquetCompression chosen) {
        return new ParquetOutput<>(rows, directory, mode, chosen, rowGroup, partitionColumns, sparkCompatible);
    }

    /**
     * Sets the approximate size of a row group, after encoding and before compression. The default is 32 MB. A task
     * holds one row group in memory, both when writing and when reading.
     *
     * @throws EngineException if the size is below 1 KB
     */
    public ParquetOutput<R> rowGroupSize(ByteSize size) {
        if (size.bytes() < MIN_ROW_GROUP_BYTES) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the row group size must be at least 1 KB, not " + size);
        }
        return new ParquetOutput<>(rows, directory, mode, compression, size, partitionColumns, sparkCompatible);
    }

    /**
     * Runs the job. The directory is complete when it contains {@code _SUCCESS}. A failed job leaves no output and does
     * not change existing data.
     *
     * @param type the class of the rows: a record, a JavaBean or another row class, with a column for each property
     * @throws EngineException if a property has a type that Parquet cannot store, or the job fails
     */
    public void saveRecords(Class<R> type) {
        save(rows, RowClass.of(type));
    }

    /** Works like {@link #saveRecords(Class)} with the columns of {@link Dataset#toRows()}. */
    public void saveRecords() {
        Dataset<Row> converted = rows.toRows();
        save(converted, RowClass.of(converted.schema()));
    }

    private <T> void save(Dataset<T> saved, RowClass type) {
        ParquetFormat<T> format = new ParquetFormat<>(
                type, compression, rowGroup.bytes(), partitionColumns, sparkCompatible, DecimalTypes.NONE);
        WriterPreloader.during(format, () -> saved.saveFiles(directory, format, partitionColumns, mode));
    }
}
