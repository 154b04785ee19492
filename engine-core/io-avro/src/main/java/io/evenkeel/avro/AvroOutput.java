package io.evenkeel.avro;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.table.RowSchemas;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.util.List;

/** Writes Avro container files. Set options, then call {@link #saveRecords}. Immutable: each option returns a new writer. */
public final class AvroOutput<R> {

    private final Dataset<R> rows;
    private final String directory;
    private final SaveMode mode;
    private final AvroCompression compression;
    private final List<String> partitionColumns;

    AvroOutput(
            Dataset<R> rows,
            String directory,
            SaveMode mode,
            AvroCompression compression,
            List<String> partitionColumns) {
        this.rows = rows;
        this.directory = directory;
        this.mode = mode;
        this.compression = compression;
        this.partitionColumns = partitionColumns;
    }

    /** Sets the save mode, which applies if the directory exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public AvroOutput<R> mode(SaveMode chosen) {
        return new AvroOutput<>(rows, directory, chosen, compression, partitionColumns);
    }

    /** Sets the {@link #mode} to {@link SaveMode#OVERWRITE} if true, and to {@link SaveMode#ERROR_IF_EXISTS} if false. */
    public AvroOutput<R> overwrite(boolean replace) {
        return mode(replace ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS);
    }

    /** Partitions the output by these columns, whose values are stored in the paths instead of in the files. */
    public AvroOutput<R> partitionBy(String... columns) {
        return new AvroOutput<>(rows, directory, mode, compression, List.of(columns));
    }

    /** Sets the compression codec of the blocks. The default is Snappy. */
    public AvroOutput<R> compression(AvroCompression chosen) {
        return new AvroOutput<>(rows, directory, mode, chosen, partitionColumns);
    }

    /**
     * Runs the job. The directory is complete when it contains {@code _SUCCESS}. A failed job leaves no output.
     *
     * @param type the class of the rows, with a field for each property
     * @throws io.evenkeel.error.EngineException if Avro cannot store a property's name or type, or the job fails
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
        DataFormat.PARQUET.requireWritable(type, partitionColumns);
        AvroFormat<T> format =
                new AvroFormat<>(type, RowSchemas.of(type, saved.decimalTypes()), partitionColumns, compression);
        saved.saveFiles(directory, format, partitionColumns, mode);
    }
}
