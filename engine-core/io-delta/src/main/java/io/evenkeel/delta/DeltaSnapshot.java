package io.evenkeel.delta;

import io.delta.kernel.ScanBuilder;
import io.delta.kernel.Snapshot;
import io.delta.kernel.data.Row;
import io.delta.kernel.expressions.AlwaysFalse;
import io.delta.kernel.expressions.AlwaysTrue;
import io.delta.kernel.expressions.Predicate;
import io.delta.kernel.internal.InternalScanFileUtils;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.actions.DeletionVectorDescriptor;
import io.delta.kernel.internal.actions.SingleAction;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.FileStatus;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.TableSnapshot;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plans scans of one version with Delta Kernel. Confined to one thread. */
final class DeltaSnapshot implements TableSnapshot {

    private final DeltaLog log;
    private final Snapshot snapshot;
    private final TableSchema schema;
    private final PartitionValues partitionValues;
    private final List<TableField> partitionColumns;

    DeltaSnapshot(DeltaLog log, Snapshot snapshot, ZoneId zone) {
        this.partitionValues = new PartitionValues(zone);
        this.log = log;
        this.snapshot = snapshot;
        this.schema = DeltaTypes.schema(snapshot.getSchema(), snapshot.getTableProperties());
        this.partitionColumns = partitionColumns(schema, snapshot.getPartitionColumnNames());
    }

    /** Takes the time zone of partition values without an offset. */
    static DeltaSnapshot open(String location, Optional<Long> version, Optional<Instant> time, ZoneId zone) {
        DeltaLog log = new DeltaLog(location);
        return log.translated(ErrorCode.INPUT_UNREADABLE, () -> new DeltaSnapshot(log, log.load(version, time), zone));
    }

    @Override
    public String describe() {
        return log.title();
    }

    @Override
    public String location() {
        return log.location();
    }

    @Override
    public long commitMillis() {
        return log.translated(ErrorCode.INPUT_UNREADABLE, () -> snapshot.getTimestamp(log.engine()));
    }

    @Override
    public long version() {
        return snapshot.getVersion();
    }

    @Override
    public TableSchema schema() {
        return schema;
    }

    @Override
    public List<TableFile> files(TableRows rows) {
        return log.translated(ErrorCode.INPUT_UNREADABLE, () -> {
            Predicate filter =
                    new DeltaPushdown(schema, snapshot.getSchema(), partitionColumns).translate(rows.where());
            List<TableFile> files = new ArrayList<>();
            if (!(filter instanceof AlwaysFalse)) {
                scan(filter, entry -> file(entry, rows.where()).ifPresent(files::add));
            }
            files.sort(Comparator.comparing(TableFile::location));
            return files;
        });
    }

    /** Returns the actions that remove the files of some partitions, which are tested as lists of stored values. */
    List<Row> removals(java.util.function.Predicate<List<@Nullable Object>> isReplaced) throws IOException {
        List<Row> actions = new ArrayList<>();
        scan(AlwaysTrue.ALWAYS_TRUE, entry -> {
            Map<Integer, @Nullable Object> constants =
                    file(entry, null).orElseThrow().constants();
            List<@Nullable Object> partition = new ArrayList<>();
            for (TableField column : partitionColumns) {
                Object value = constants.get(column.id());
                partition.add("".equals(value) ? null : value);
            }
            if (isReplaced.test(partition)) {
                AddFile file = new AddFile(entry.getStruct(InternalScanFileUtils.ADD_FILE_ORDINAL));
                actions.add(SingleAction.createRemoveFileSingleAction(file.toRemoveFileRow(true, Optional.empty())));
            }
        });
        return actions;
    }

    private void scan(Predicate filter, Consumer<Row> files) throws IOException {
        ScanBuilder all = snapshot.getScanBuilder();
        ScanBuilder scan = filter instanceof AlwaysTrue ? all : all.withFilter(filter);
        try (CloseableIterator<Row> entries = Utils.intoRows(scan.build().getScanFiles(log.engine()))) {
            entries.forEachRemaining(files);
        }
    }

    /** Returns the partition columns, whose names the log may have in another case. */
    static List<TableField> partitionColumns(TableSchema schema, List<String> names) {
        return names.stream()
                .map(name -> schema.column(schema.row().names().stream()
                        .filter(name::equalsIgnoreCase)
                        .findFirst()
                        .orElse(name)))
                .toList();
    }

    /** Returns empty if its partition's dates and timestamps rule out a match. */
    private Optional<TableFile> file(Row entry, @Nullable ConditionNode where) {
        FileStatus status = InternalScanFileUtils.getAddFileStatus(entry);
        Map<Integer, @Nullable Object> constants = Map.of();
        if (!partitionColumns.isEmpty()) {
            Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            values.putAll(InternalScanFileUtils.getPartitionValues(entry));
            constants = new HashMap<>(2);
            Map<String, Values> times = new HashMap<>(2);
            for (TableField column : partitionColumns) {
                TableType.Scalar type = (TableType.Scalar) column.type();
                String text = values.get(column.storedName());
                constants.put(column.id(), partitionValues.stored(type, text));
                if (where != null && PartitionValues.isTime(type)) {
                    times.put(column.name(), Values.of(partitionValues.time(type, text)));
                }
            }
            if (where != null
                    && !times.isEmpty()
                    && !Outcomes.canBeTrue(where, name -> times.getOrDefault(name, Values.ANY))) {
                return Optional.empty();
            }
        }
        DeletionVectorDescriptor vector = InternalScanFileUtils.getDeletionVectorDescriptorFromRow(entry);
        return Optional.of(new TableFile(
                status.getPath(),
                status.getSize(),
                constants,
                vector == null ? null : DeletionVector.of(snapshot.getPath(), vector),
                false));
    }

    @Override
    public String findings(int filesRead) {
        return "version " + snapshot.getVersion() + ", " + filesRead + " data files are read";
    }

    @Override
    public void close() {
        // It has no connection.
    }
}
