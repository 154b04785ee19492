package io.evenkeel.iceberg;

import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.parquet.TableRun;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.util.SnapshotUtil;

/**
 * Records a run in a table, and keeps it from being committed twice. It sits between the library and the catalog, so
 * that each retry of a commit is checked against the exact metadata that it replaces. Confined to one thread.
 */
final class RunGuard implements TableOperations {

    /** In the summary of the snapshot. */
    private static final String RUN_ID = "evenkeel.run-id";

    /** In the summary of the snapshot, followed by the run of a source. A later run replaces only the property. */
    private static final String SOURCE_RUN = "evenkeel.source-run.";

    /** A table property, followed by the name of a source: its last run, which outlives the snapshot. */
    private static final String LAST_RUN = "evenkeel.last-run.";

    private final TableOperations table;
    private final TableRun run;

    RunGuard(Table table, TableRun run) {
        this.table = ((HasTableOperations) table).operations();
        this.run = run;
    }

    /** Returns whether the run is committed, and if so advances the positions of its sources. */
    boolean recover() {
        TableMetadata metadata = table.current();
        return hasRunId(metadata) || run.recover(position -> hasRun(metadata, position));
    }

    private boolean hasRunId(TableMetadata metadata) {
        return run.runId()
                .filter(id -> hasSummary(metadata, summary -> id.equals(summary.get(RUN_ID))))
                .isPresent();
    }

    private static boolean hasRun(TableMetadata metadata, SourcePosition position) {
        return position.run().equals(metadata.properties().get(LAST_RUN + position.name()))
                || hasSummary(metadata, summary -> summary.containsKey(SOURCE_RUN + position.run()));
    }

    /** Returns whether the current snapshot or one of its ancestors has such a summary. */
    private static boolean hasSummary(TableMetadata metadata, Predicate<Map<String, String>> test) {
        if (metadata.currentSnapshot() != null) {
            for (Snapshot snapshot :
                    SnapshotUtil.ancestorsOf(metadata.currentSnapshot().snapshotId(), metadata::snapshot)) {
                if (snapshot.summary() != null && test.test(snapshot.summary())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds a change and the record of its run to a transaction. */
    static void stage(TableRun run, SnapshotUpdate<?> change, Transaction transaction) {
        run.runId().ifPresent(id -> change.set(RUN_ID, id));
        run.positions().forEach(position -> change.set(SOURCE_RUN + position.run(), position.name()));
        change.commit();
        if (!run.positions().isEmpty()) {
            UpdateProperties properties = transaction.updateProperties();
            run.positions().forEach(position -> properties.set(LAST_RUN + position.name(), position.run()));
            properties.commit();
        }
    }

    @Override
    public void commit(TableMetadata base, TableMetadata metadata) {
        if (hasRunId(base) || run.positions().stream().anyMatch(position -> hasRun(base, position))) {
            throw new ValidationException("another writer has committed the same run");
        }
        table.commit(base, metadata);
    }

    @Override
    public TableMetadata current() {
        return table.current();
    }

    @Override
    public TableMetadata refresh() {
        return table.refresh();
    }

    @Override
    public FileIO io() {
        return table.io();
    }

    @Override
    public String metadataFileLocation(String fileName) {
        return table.metadataFileLocation(fileName);
    }

    @Override
    public LocationProvider locationProvider() {
        return table.locationProvider();
    }

    @Override
    public TableOperations temp(TableMetadata uncommitted) {
        return table.temp(uncommitted);
    }
}
