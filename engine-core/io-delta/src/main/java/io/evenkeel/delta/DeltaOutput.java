package io.evenkeel.delta;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes to a Delta Lake table in one atomic commit, and creates the table if it does not exist. Set options, then call
 * {@link #saveRecords}. Immutable: each option returns a new writer.
 */
public final class DeltaOutput<R> {

    private final Dataset<R> rows;
    private final String location;
    private final WriteOptions options;

    DeltaOutput(Dataset<R> rows, String location, WriteOptions options) {
        this.rows = rows;
        this.location = location;
        this.options = options;
    }

    /** Sets the save mode, which applies if the table exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public DeltaOutput<R> mode(SaveMode chosen) {
        return with(new WriteOptions(
                chosen, options.partitioning(), options.properties(), options.targetBytes(), options.runId()));
    }

    /** Sets the partition columns of a new table; those of an existing one must be the same. */
    public DeltaOutput<R> partitionBy(String... columns) {
        return with(new WriteOptions(
                options.mode(), List.of(columns), options.properties(), options.targetBytes(), options.runId()));
    }

    /** Sets a property of a new table, such as {@code delta.checkpointInterval}. An existing table keeps its own. */
    public DeltaOutput<R> tableProperty(String key, String value) {
        Map<String, String> all = new HashMap<>(options.properties());
        all.put(key, value);
        return with(new WriteOptions(
                options.mode(), options.partitioning(), Map.copyOf(all), options.targetBytes(), options.runId()));
    }

    /** Sets the size at which a task starts another file. The default is 512 MB. */
    public DeltaOutput<R> targetFileSize(ByteSize size) {
        return with(new WriteOptions(
                options.mode(), options.partitioning(), options.properties(), size.bytes(), options.runId()));
    }

    /** Names this write in the table's log. It does nothing if the log already has that name. */
    public DeltaOutput<R> runId(String id) {
        return with(new WriteOptions(
                options.mode(), options.partitioning(), options.properties(), options.targetBytes(), Optional.of(id)));
    }

    private DeltaOutput<R> with(WriteOptions changed) {
        return new DeltaOutput<>(rows, location, changed);
    }

    /**
     * Runs the job and commits it, again if another writer commits first. A failed job leaves the table unchanged.
     *
     * @param type the class of the rows, whose properties are matched to the table's columns by name
     * @return false if nothing was written because the run is already committed
     * @throws io.evenkeel.error.EngineException if the class does not fit the table, the table uses a feature that is not
     *     supported, or the job fails
     */
    public boolean saveRecords(Class<R> type) {
        return save(rows, RowClass.of(type));
    }

    /** Works like {@link #saveRecords(Class)} with the columns of {@link Dataset#toRows()}. */
    public boolean saveRecords() {
        Dataset<Row> converted = rows.toRows();
        return save(converted, RowClass.of(converted.schema()));
    }

    private <T> boolean save(Dataset<T> saved, RowClass rowClass) {
        DataFormat.PARQUET.requireWritable(rowClass, List.of());
        DeltaLog log = new DeltaLog(location);
        return log.translated(
                ErrorCode.OUTPUT_NOT_WRITABLE, () -> new DeltaWrite<>(saved, rowClass, log, options).run());
    }
}
