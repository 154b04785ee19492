package io.evenkeel.iceberg;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.predicate.ConditionNode.Comparison;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.ReplacePartitions;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a write adds to a table and deletes from it, planned for each attempt to commit. Confined to one
 * thread.
 */
final class RowChange {

    private final TableAddress address;
    private final SaveMode mode;
    private final boolean isExplicitlyDynamic;
    private final TableSchema schema;
    private final Schema written;
    private final TableRows keys;
    private final @Nullable ConditionNode replaced;
    private final RowDeletion deletion;
    private List<WrittenFile> files = List.of();
    private List<DataFile> added = List.of();

    RowChange(
            EngineSession session,
            TableAddress address,
            SaveMode mode,
            WriteOptions options,
            Schema columns,
            RowClass rows) {
        this.address = address;
        this.mode = mode;
        this.isExplicitlyDynamic = options.mode().equals(Optional.of(SaveMode.OVERWRITE_PARTITIONS));
        this.written = columns;
        this.schema = IcebergTypes.schema(columns);
        this.keys = TableRows.lists(
                schema,
                options.keys().stream().map(name -> key(name, rows)).distinct().toList());
        this.replaced = TableRows.records(schema, rows, options.replaced(), TimeFormats.from(session.configuration()))
                .where();
        this.deletion = new RowDeletion(session);
    }

    private String key(String name, RowClass rows) {
        TableField column = schema.column(name, rows);
        if (!(column.type() instanceof TableType.Scalar type) || type.kind().isFloating()) {
            throw invalid("the column '" + column.name() + "' is a " + column.type() + ", which cannot be a key");
        } else if (RecordColumns.of(rows).componentOf(column.name()).isEmpty()) {
            throw invalid("the rows have no property for the key column '" + column.name() + "'");
        }
        return column.name();
    }

    /** Rejects a change that the table does not allow. */
    void check(Table table) {
        if (!keys.columns().isEmpty() && IcebergSnapshot.formatVersion(table) < 2) {
            throw invalid("an upsert needs format version 2 or 3, and it has version 1");
        }
        if (mode == SaveMode.OVERWRITE_PARTITIONS && table.spec().isUnpartitioned() && isExplicitlyDynamic) {
            throw invalid("OVERWRITE_PARTITIONS needs a partitioned table; use OVERWRITE to replace all of it");
        }
        if (mode == SaveMode.OVERWRITE_PARTITIONS
                && !table.spec().isUnpartitioned()
                && specsInUse(table)
                        .anyMatch(spec -> spec.specId() != table.spec().specId())) {
            throw invalid("it has files of an earlier partitioning, whose rows a dynamic partition overwrite would"
                    + " keep; use overwriteWhere()");
        }
        if (!keys.columns().isEmpty() || replaced != null) {
            untypedPartitionField(table).ifPresent(field -> {
                throw invalid("it has files that are partitioned by " + field + ", whose column was dropped, so rows"
                        + " cannot be deleted; rewrite these files first, for example with Spark's rewrite_data_files");
            });
        }
    }

    /** Returns the partition specs of the current data files. */
    private static Stream<PartitionSpec> specsInUse(Table table) {
        Snapshot current = table.currentSnapshot();
        return current == null
                ? Stream.empty()
                : current.dataManifests(table.io()).stream()
                        .filter(manifest -> manifest.hasAddedFiles() || manifest.hasExistingFiles())
                        .map(ManifestFile::partitionSpecId)
                        .distinct()
                        .map(table.specs()::get);
    }

    /**
     * Returns a partition field of the current files that lost its type when its column was dropped. The library writes
     * its values as null in each manifest that it adds or merges, and data files then no longer match their deletes.
     */
    private static Optional<String> untypedPartitionField(Table table) {
        return specsInUse(table)
                .flatMap(spec -> spec.fields().stream()
                        .filter(field -> !field.transform().isVoid()
                                && spec.partitionType().field(field.fieldId()).type() instanceof Types.UnknownType))
                .map(PartitionField::name)
                .findFirst();
    }

    /** Takes the new data files, whose keys must be unique for an upsert. */
    void add(List<WrittenFile> data, FileMetrics metrics) {
        files = data;
        added = data.stream().map(metrics::describe).toList();
        if (!keys.columns().isEmpty() && !data.isEmpty()) {
            deletion.duplicateKey(keys, files).ifPresent(key -> {
                throw invalid("several rows of the upsert have the key " + keys.columns() + " = " + key
                        + "; keep one of them first, for example with latestByKey");
            });
        }
    }

    /**
     * Returns the change to a snapshot, which may take a job.
     *
     * @param base empty for a new table
     * @param deleteFiles receives the locations of the delete files that are written
     */
    SnapshotUpdate<?> plan(Transaction transaction, Optional<Table> base, List<String> deleteFiles) {
        if (base.isPresent() && !keys.columns().isEmpty() && !files.isEmpty()) {
            return upsert(transaction, base.get(), deleteFiles);
        } else if (base.isPresent()
                && mode == SaveMode.OVERWRITE_PARTITIONS
                && !base.get().spec().isUnpartitioned()) {
            if (!added.isEmpty()) {
                ReplacePartitions replace = transaction.newReplacePartitions();
                added.forEach(replace::addFile);
                return replace;
            }
        } else if (base.isPresent() && (mode == SaveMode.OVERWRITE || mode == SaveMode.OVERWRITE_PARTITIONS)) {
            return overwrite(transaction, base.get(), deleteFiles);
        }
        AppendFiles append = base.flatMap(RowChange::untypedPartitionField).isPresent()
                ? transaction.newFastAppend() // merges no manifests
                : transaction.newAppend();
        added.forEach(append::appendFile);
        return append;
    }

    /** Drops whole files if the predicate is aligned with the partitions, and otherwise deletes rows by position. */
    private SnapshotUpdate<?> overwrite(Transaction transaction, Table table, List<String> deleteFiles) {
        IcebergPushdown pushdown = pushdown(table);
        Expression filter = pushdown.translate(replaced);
        List<RowDeletion.Candidate> candidates =
                replaced == null ? List.of() : candidates(table, filter, pushdown.isExact());
        if (pushdown.isExact()
                && candidates.stream().allMatch(candidate -> candidate.file().matchesAll())) {
            OverwriteFiles overwrite = transaction.newOverwrite().overwriteByRowFilter(filter);
            added.forEach(overwrite::addFile);
            return overwrite;
        } else if (IcebergSnapshot.formatVersion(table) < 2) {
            throw invalid(
                    "the predicate " + replaced + " selects a part of a partition, which needs format version 2 or 3");
        }
        TableRows rows = TableRows.lists(current(table), List.of()).withWhere(replaced);
        return rowDelta(transaction, table, filter, deletion.deleteAll(table, rows, candidates, deleteFiles));
    }

    private SnapshotUpdate<?> upsert(Transaction transaction, Table table, List<String> deleteFiles) {
        Expression filter = keyRanges(pushdown(table));
        List<RowDeletion.Candidate> candidates = candidates(table, filter, false);
        TableRows stored = TableRows.lists(current(table), keys.columns());
        return rowDelta(
                transaction, table, filter, deletion.deleteByKey(table, stored, candidates, files, deleteFiles));
    }

    /** Returns the table's columns, which may have evolved, unless those that select the deleted rows have. */
    private TableSchema current(Table table) {
        Set<String> used = replaced == null ? Set.copyOf(keys.columns()) : Outcomes.columns(replaced);
        if (!used.stream().map(schema::column).allMatch(pushdown(table)::isPushable)) {
            throw invalid("another writer has changed one of the columns " + used + " meanwhile");
        }
        return IcebergTypes.schema(table.schema(), table);
    }

    private IcebergPushdown pushdown(Table table) {
        return new IcebergPushdown(
                schema, List.of(written, table.schema()), table.specs().values());
    }

    private List<RowDeletion.Candidate> candidates(Table table, Expression filter, boolean isExact) {
        List<RowDeletion.Candidate> found = new ArrayList<>();
        new IcebergSnapshot(address, table, table.newScan(), () -> {})
                .plan(filter, isExact, (task, file) -> found.add(new RowDeletion.Candidate(task, file)));
        return found;
    }

    /** Returns a filter that all new keys satisfy, by the statistics of their files. */
    @SuppressWarnings("unchecked") // the bounds of a column have one class
    private Expression keyRanges(IcebergPushdown pushdown) {
        Expression filter = Expressions.alwaysTrue();
        for (String name : keys.columns()) {
            TableField column = schema.column(name);
            Class<?> type = ((TableType.Scalar) column.type()).kind().javaClass();
            List<WrittenFile.Column> bounds = files.stream()
                    .flatMap(file -> file.columns().stream())
                    .filter(each -> each.id() == column.id())
                    .toList();
            if (type == UUID.class
                    || type == byte[].class
                    || !pushdown.isPushable(column)
                    || bounds.stream().anyMatch(each -> each.lower() == null || each.upper() == null)) {
                continue;
            }
            Comparator<Object> order =
                    Comparators.forType(written.findType(column.id()).asPrimitiveType());
            Object lower =
                    bounds.stream().map(WrittenFile.Column::lower).min(order).orElseThrow();
            Object upper =
                    bounds.stream().map(WrittenFile.Column::upper).max(order).orElseThrow();
            Expression range = Expressions.and(
                    pushdown.compare(column, Comparison.AT_LEAST, lower),
                    pushdown.compare(column, Comparison.AT_MOST, upper));
            boolean hasNull = bounds.stream().anyMatch(each -> each.nulls() != 0);
            filter = Expressions.and(filter, hasNull ? Expressions.or(range, Expressions.isNull(name)) : range);
        }
        return filter;
    }

    /** The commit fails if another writer has added, deleted or moved rows that the filter may select. */
    private RowDelta rowDelta(Transaction transaction, Table table, Expression filter, RowDeletion.Result deletes) {
        RowDelta delta = transaction.newRowDelta();
        added.forEach(delta::addRows);
        deletes.added().forEach(delta::addDeletes);
        deletes.merged().forEach(delta::removeDeletes);
        if (table.currentSnapshot() != null) {
            delta.validateFromSnapshot(table.currentSnapshot().snapshotId());
        }
        return delta.validateDataFilesExist(deletes.added().stream()
                        .map(DeleteFile::referencedDataFile)
                        .toList())
                .validateDeletedFiles()
                .conflictDetectionFilter(filter)
                .validateNoConflictingDataFiles()
                .validateNoConflictingDeleteFiles();
    }

    private EngineException invalid(String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, address.title() + ": " + reason);
    }
}
