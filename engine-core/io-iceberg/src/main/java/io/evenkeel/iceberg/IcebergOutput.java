package io.evenkeel.iceberg;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.util.List;

/**
 * Writes to an Iceberg table in one atomic commit, and creates the table if it does not exist. Set options, then call
 * {@link #saveRecords}. Immutable: each option returns a new writer.
 */
public final class IcebergOutput<R> {

    private final Dataset<R> rows;
    private final TableAddress table;
    private final WriteOptions options;

    IcebergOutput(Dataset<R> rows, TableAddress table, WriteOptions options) {
        this.rows = rows;
        this.table = table;
        this.options = options;
    }

    /** Sets the save mode, which applies if the table exists. The default is {@link SaveMode#ERROR_IF_EXISTS}. */
    public IcebergOutput<R> mode(SaveMode chosen) {
        return with(options.withMode(chosen));
    }

    /** Deletes the table's rows that satisfy a predicate, and adds the new rows, whether they satisfy it or not. */
    public IcebergOutput<R> overwriteWhere(Condition condition) {
        return with(options.withReplaced(ConditionNode.of(condition)));
    }

    /**
     * Deletes the table's rows that have the key of a new row, in any partition, and adds the new rows. Null equals null.
     * The write fails if two new rows have the same key.
     */
    public IcebergOutput<R> upsertBy(String... keyColumns) {
        if (keyColumns.length == 0) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "upsertBy needs at least one key column");
        }
        return with(options.withKeys(List.of(keyColumns)));
    }

    /**
     * Sets the partitioning of a new table; that of an existing one must be the same. A field is a column, or one of
     * {@code year(c)}, {@code month(c)}, {@code day(c)}, {@code hour(c)}, {@code bucket(16, c)} and
     * {@code truncate(4, c)}.
     */
    public IcebergOutput<R> partitionBy(String... fields) {
        return with(options.withPartitioning(List.of(fields)));
    }

    /** Sets a property of a new table, such as {@code format-version}. An existing table keeps its own. */
    public IcebergOutput<R> tableProperty(String key, String value) {
        return with(options.withProperty(key, value));
    }

    /** Sets the size at which a task starts another file. The default is the table's, usually 512 MB. */
    public IcebergOutput<R> targetFileSize(ByteSize size) {
        return with(options.withTargetBytes(size.bytes()));
    }

    /** Names this write in its snapshot. It does nothing if the table's history already has that name. */
    public IcebergOutput<R> runId(String id) {
        return with(options.withRunId(id));
    }

    private IcebergOutput<R> with(WriteOptions changed) {
        return new IcebergOutput<>(rows, table, changed);
    }

    /**
     * Runs the job and commits it, again if another writer commits first. A failed job leaves the table unchanged.
     *
     * @param type the class of the rows, whose properties are matched to the table's columns by name
     * @return false if nothing was written because the run is already committed
     * @throws EngineException if the class does not fit the table, the table uses a feature that is not supported, or
     *     the job fails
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
        return table.translated(ErrorCode.OUTPUT_NOT_WRITABLE, () -> {
            try (TableHome home = table.connection().get()) {
                return new IcebergWrite<>(saved, rowClass, table, home, options).run();
            }
        });
    }
}
