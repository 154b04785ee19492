package io.evenkeel.delta;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.parquet.TableScan;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a Delta Lake table. Set options, then call {@link #records}, {@link #rows} or {@link #maps}, which fix the
 * version and plan the scan. Immutable: each option returns a new reader.
 */
public final class DeltaInput {

    private final String location;
    private final Optional<Long> version;
    private final Optional<Instant> time;
    private final TableScan scan;

    DeltaInput(String location, Optional<Long> version, Optional<Instant> time, TableScan scan) {
        if (version.isPresent() && time.isPresent()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "both a version and a time are specified; remove one");
        }
        this.location = location;
        this.version = version;
        this.time = time;
        this.scan = scan;
    }

    /** Reads a version of the table, with the columns that it had then. */
    public DeltaInput version(long number) {
        return new DeltaInput(location, Optional.of(number), time, scan);
    }

    /** Reads the version that was current at a time, with the columns that the table had then. */
    public DeltaInput asOf(Instant instant) {
        return new DeltaInput(location, version, Optional.of(instant), scan);
    }

    /** Sets the minimum number of partitions, if the table is large enough. */
    public DeltaInput minPartitions(int partitions) {
        return new DeltaInput(location, version, time, scan.withMinPartitions(partitions));
    }

    /**
     * Filters rows by a predicate, which also skips partitions, files, row groups and pages. Repeated calls are combined
     * with AND.
     */
    public DeltaInput where(Condition condition) {
        return new DeltaInput(location, version, time, scan.narrowed(ConditionNode.of(condition)));
    }

    /**
     * Returns the rows as instances of a row class, whose properties are matched to the table's columns by name.
     *
     * @throws EngineException if the table or version does not exist, it uses a feature that is not supported, or a
     *     property has no column or one of an incompatible type
     */
    public <R> Dataset<R> records(Class<R> type) {
        RowClass rows = DataFormat.PARQUET.requireReadable(type);
        return scan.records(open(), schema -> rows);
    }

    /** Returns the rows with the columns of {@link #schema}. */
    public Dataset<Row> records() {
        return scan.records(open(), schema -> RowClass.of(schema.toSchema()));
    }

    /** Returns the rows with the columns of a schema, which are matched to the table's by name. */
    public Dataset<Row> records(Schema schema) {
        RowClass rows = DataFormat.PARQUET.requireReadable(RowClass.of(schema));
        return scan.records(open(), unused -> rows);
    }

    /** Returns the table's columns and their types. */
    public Schema schema() {
        return open().schema().toSchema();
    }

    /**
     * Returns the rows as lists of values with the Java types of their columns.
     *
     * @param columns the columns to read, in order; if empty, all
     */
    public Dataset<List<Object>> rows(String... columns) {
        return scan.lists(open(), columns);
    }

    /** Returns the rows as maps from column name to value, with the same types and columns as {@link #rows}. */
    public Dataset<Map<String, Object>> maps(String... columns) {
        return scan.maps(open(), columns);
    }

    /** Returns the names of the table's columns. */
    public List<String> columns() {
        return schema().names();
    }

    private DeltaSnapshot open() {
        return DeltaSnapshot.open(
                location, version, time, PartitionValues.zoneOf(scan.session().configuration()));
    }
}
