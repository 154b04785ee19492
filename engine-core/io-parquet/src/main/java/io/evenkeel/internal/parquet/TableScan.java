package io.evenkeel.internal.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.SplitPlan;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.TextSettings;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RowClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The options that the readers of all table formats have, and the datasets that they return. Immutable.
 *
 * @param where the pushed-down predicate
 */
public record TableScan(EngineSession session, int minPartitions, Optional<ConditionNode> where) {

    /** Rejects a partition count below 1. */
    public TableScan {
        if (minPartitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "at least 1 partition is required, not " + minPartitions);
        }
    }

    public TableScan(EngineSession session) {
        this(session, session.defaultPartitions(), Optional.empty());
    }

    public TableScan withMinPartitions(int partitions) {
        return new TableScan(session, partitions, where);
    }

    public TableScan narrowed(ConditionNode condition) {
        return new TableScan(session, minPartitions, Optional.of(ConditionNode.narrow(where, condition)));
    }

    /** Reads instances of a row class, which may depend on the table's columns, and closes the snapshot. */
    public <R> Dataset<R> records(TableSnapshot table, Function<TableSchema, RowClass> rows) {
        return read(table, schema -> TableRows.records(schema, rows.apply(schema), where, times()));
    }

    /** Reads lists of values, and closes the snapshot. */
    public Dataset<List<Object>> lists(TableSnapshot table, String... columns) {
        return read(table, schema -> TableRows.values(schema, List.of(columns), false, where, times()));
    }

    /** Reads maps of values, and closes the snapshot. */
    public Dataset<Map<String, Object>> maps(TableSnapshot table, String... columns) {
        return read(table, schema -> TableRows.values(schema, List.of(columns), true, where, times()));
    }

    private TimeFormats times() {
        return TimeFormats.from(session.configuration());
    }

    private <R> Dataset<R> read(TableSnapshot table, Function<TableSchema, TableRows> choice) {
        try (table) {
            TableRows rows = choice.apply(table.schema());
            DecimalTypes decimals = TableFiles.check(table.describe(), rows);
            List<TableFile> files = table.files(rows);
            String findings = table.findings(files.size())
                    + where.map(condition -> "; where " + condition).orElse("");
            return session.read(new TableSource<R>(table, rows, decimals, findings, splits(files)));
        }
    }

    /** Assigns files to partitions by their sizes, without opening them. */
    public List<List<TableFile>> splits(List<TableFile> files) {
        TextSettings settings = TextSettings.from(session.configuration());
        long min = settings.minSplitSize().bytes();
        long max = settings.maxSplitSize().bytes();
        long target = Math.min(
                max, Math.max(min, files.stream().mapToLong(TableFile::end).sum() / minPartitions));
        List<TableFile> parts =
                files.stream().flatMap(file -> file.split(target).stream()).toList();
        return SplitPlan.pack(parts, part -> part.end() - part.start() + SplitPlan.OPEN_BYTES, minPartitions, min, max);
    }
}
