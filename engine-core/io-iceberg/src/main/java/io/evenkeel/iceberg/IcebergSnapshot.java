package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.TableSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/** Plans scans of one snapshot with the Iceberg library. Confined to one thread. */
final class IcebergSnapshot implements TableSnapshot {

    private static final int MAX_FORMAT_VERSION = 3;

    private final TableAddress address;
    private final Table table;
    private final TableScan scan;
    private final TableSchema schema;
    private final Runnable closing;

    IcebergSnapshot(TableAddress address, Table table, TableScan scan, Runnable closing) {
        requireSupported(table);
        this.address = address;
        this.table = table;
        this.scan = scan;
        this.schema = IcebergTypes.schema(scan.schema(), table);
        this.closing = closing;
    }

    static IcebergSnapshot open(TableAddress address, Version version) {
        return address.translated(ErrorCode.INPUT_UNREADABLE, () -> {
            TableHome home = address.connection().get();
            try {
                Table table = home.load()
                        .orElseThrow(
                                () -> new EngineException(ErrorCode.INPUT_NOT_FOUND, "there is no " + address.title()));
                return new IcebergSnapshot(address, table, version.choice().apply(table, table.newScan()), home::close);
            } catch (RuntimeException | Error e) {
                home.close();
                throw e;
            }
        });
    }

    static void requireSupported(Table table) {
        if (!(table instanceof HasTableOperations)) {
            throw new IllegalArgumentException("metadata tables are not supported");
        } else if (formatVersion(table) > MAX_FORMAT_VERSION) {
            throw new IllegalArgumentException("format version " + formatVersion(table) + " is not supported");
        } else if (table.properties().containsKey("encryption.key-id")) {
            throw new IllegalArgumentException("table encryption is not supported");
        }
    }

    static int formatVersion(Table table) {
        return ((HasTableOperations) table).operations().current().formatVersion();
    }

    @Override
    public String describe() {
        return address.title();
    }

    @Override
    public String location() {
        return table.location();
    }

    @Override
    public long commitMillis() {
        Snapshot snapshot = scan.snapshot();
        return snapshot == null ? 0 : snapshot.timestampMillis();
    }

    @Override
    public long version() {
        Snapshot snapshot = scan.snapshot();
        return snapshot == null ? -1 : snapshot.snapshotId();
    }

    @Override
    public TableSchema schema() {
        return schema;
    }

    @Override
    public List<TableFile> files(TableRows rows) {
        IcebergPushdown pushdown = pushdown();
        Expression filter = pushdown.translate(rows.where());
        List<TableFile> files = new ArrayList<>();
        plan(filter, pushdown.isExact(), (task, file) -> files.add(file));
        files.sort(Comparator.comparing(TableFile::location));
        return files;
    }

    /** The library binds a filter by name, to the snapshot's schema or the current one, so both must agree. */
    IcebergPushdown pushdown() {
        Snapshot snapshot = scan.snapshot();
        boolean isCurrent = snapshot == null || snapshot.equals(table.currentSnapshot());
        Schema then = isCurrent ? scan.schema() : SnapshotUtil.schemaFor(table, snapshot.snapshotId());
        return new IcebergPushdown(
                schema,
                List.of(then, table.schema(), scan.schema()),
                table.specs().values());
    }

    /**
     * Passes the files that may match a filter, in no particular order.
     *
     * @param isExact whether the filter selects exactly the rows that are wanted
     */
    void plan(Expression filter, boolean isExact, BiConsumer<FileScanTask, TableFile> files) {
        IcebergDeletes.Planner deletes = new IcebergDeletes.Planner(table);
        address.translated(ErrorCode.INPUT_UNREADABLE, () -> {
            try (CloseableIterable<FileScanTask> tasks = scan.filter(filter).planFiles()) {
                for (FileScanTask task : tasks) {
                    DataFile file = task.file();
                    requireReadable(file);
                    boolean matchesAll = isExact && task.residual().op() == Expression.Operation.TRUE;
                    files.accept(
                            task,
                            new TableFile(
                                    file.location(),
                                    file.fileSizeInBytes(),
                                    constants(task),
                                    deletes.of(task.deletes()),
                                    matchesAll));
                }
                return true;
            }
        });
    }

    static void requireReadable(ContentFile<?> file) {
        if (file.format() != FileFormat.PARQUET && file.format() != FileFormat.PUFFIN) {
            throw new IllegalArgumentException(
                    file.format() + " files are not supported, only Parquet, and it has " + file.location());
        } else if (file.keyMetadata() != null) {
            throw new IllegalArgumentException("encrypted files are not supported, and it has " + file.location());
        }
    }

    /** Returns the values of the identity partition columns, which imported files do not store. */
    private static Map<Integer, @Nullable Object> constants(FileScanTask task) {
        Map<Integer, @Nullable Object> constants = new HashMap<>(2);
        List<PartitionField> fields = task.spec().fields();
        for (int i = 0; i < fields.size(); i++) {
            PartitionField field = fields.get(i);
            if (field.transform().isIdentity() && task.spec().schema().findField(field.sourceId()) != null) {
                constants.put(
                        field.sourceId(),
                        IcebergTypes.stored(task.file().partition().get(i, Object.class)));
            }
        }
        return constants.isEmpty() ? Map.of() : constants;
    }

    @Override
    public String findings(int filesRead) {
        Snapshot snapshot = scan.snapshot();
        if (snapshot == null) {
            return "no snapshot";
        }
        String total =
                snapshot.summary() == null ? null : snapshot.summary().get(SnapshotSummary.TOTAL_DATA_FILES_PROP);
        return "snapshot " + snapshot.snapshotId() + ", " + filesRead + (total == null ? "" : " of " + total)
                + " data files are read";
    }

    @Override
    public void close() {
        closing.run();
    }
}
