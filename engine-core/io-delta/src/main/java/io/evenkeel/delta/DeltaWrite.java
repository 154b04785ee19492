package io.evenkeel.delta;

import io.delta.kernel.Operation;
import io.delta.kernel.Snapshot;
import io.delta.kernel.TableManager;
import io.delta.kernel.Transaction;
import io.delta.kernel.TransactionCommitResult;
import io.delta.kernel.commit.CommitFailedException;
import io.delta.kernel.data.Row;
import io.delta.kernel.exceptions.CommitStateUnknownException;
import io.delta.kernel.exceptions.ConcurrentWriteException;
import io.delta.kernel.exceptions.MaxCommitRetryLimitReachedException;
import io.delta.kernel.exceptions.TableAlreadyExistsException;
import io.delta.kernel.expressions.Column;
import io.delta.kernel.hook.PostCommitHook;
import io.delta.kernel.internal.SnapshotImpl;
import io.delta.kernel.internal.data.TransactionStateRow;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.transaction.CreateTableTransactionBuilder;
import io.delta.kernel.transaction.DataLayoutSpec;
import io.delta.kernel.transaction.UpdateTableTransactionBuilder;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterable;
import io.evenkeel.config.Configuration;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.format.file.OutputSettings;
import io.evenkeel.internal.format.table.RowSchemas;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.parquet.DataFileFormat;
import io.evenkeel.internal.parquet.DataFileJob;
import io.evenkeel.internal.parquet.TableRun;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.parquet.ParquetCompression;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * One write: it checks the table, runs the job, and commits. Kernel repeats an append that lost a race; any other commit
 * is built again on the winner's version, if the columns are still the same. Confined to the thread that waits for the
 * job.
 */
final class DeltaWrite<R> {

    private static final String ENGINE = "Evenkeel";
    private static final int MAX_ATTEMPTS = 10;

    private final Dataset<R> rows;
    private final RowClass rowClass;
    private final DeltaLog log;
    private final WriteOptions options;
    private final TableRun run;

    /** The application id of the transaction identifier that records the run. */
    private final Optional<String> runName;

    /** Whether the table may refer to the new files, so that they must not be deleted. */
    private boolean mayBeCommitted;

    DeltaWrite(Dataset<R> rows, RowClass rowClass, DeltaLog log, WriteOptions options) {
        this.rows = rows;
        this.rowClass = rowClass;
        this.log = log;
        this.options = options;
        this.run = new TableRun(options.runId(), rows.positions());
        this.runName = options.runId()
                .or(() -> run.positions().stream().map(SourcePosition::run).findFirst())
                .map(id -> "evenkeel.run." + id);
    }

    /** Returns false if the run was already committed. */
    boolean run() throws IOException {
        try {
            return write();
        } catch (TableAlreadyExistsException e) {
            return write(); // another writer created it between the check and the start of the transaction
        }
    }

    private boolean write() throws IOException {
        Optional<Snapshot> base = log.latest();
        checkOptions(base);
        if (base.isEmpty() && runName.isPresent()) {
            base = createEmpty();
        }
        if (isDone(base)) {
            return false;
        }
        Transaction planned = begin(base);
        TableSchema schema = DeltaTypes.schema(
                planned.getSchema(log.engine()),
                TransactionStateRow.getConfiguration(planned.getTransactionState(log.engine())));
        DeltaLayout layout = layout(planned, schema);
        DataFileFormat format = new DataFileFormat(
                schema, rowClass, leftOut(base, layout), ParquetCompression.SNAPPY, options.targetBytes());
        List<WrittenFile> files = DataFileJob.write(log.title(), rows, format, layout);
        try {
            run.beforeCommit();
            boolean isNew = commit(base, planned, new AddActions(schema, layout, files));
            run.afterCommit();
            return isNew;
        } finally {
            if (!mayBeCommitted) {
                DataFileJob.delete(files);
            }
        }
    }

    private void checkOptions(Optional<Snapshot> base) {
        boolean isPartitioned = !base.map(Snapshot::getPartitionColumnNames)
                .orElse(options.partitioning())
                .isEmpty();
        if (isOverwrite()) {
            run.requireNoPositions("an overwrite");
        }
        if (options.mode() == SaveMode.OVERWRITE_PARTITIONS && !isPartitioned) {
            throw invalid(
                    "a dynamic partition overwrite needs a partitioned table; use OVERWRITE to replace all of it");
        } else if (runName.isPresent() && options.mode() == SaveMode.ERROR_IF_EXISTS) {
            throw invalid("a run id, and rows that are read since the last run, need a mode() such as SaveMode.APPEND");
        } else if (run.positions().size() > 1) {
            throw invalid("a commit records the run of one source, and "
                    + run.positions().size() + " are read since the last run");
        }
    }

    private boolean isOverwrite() {
        return options.mode() == SaveMode.OVERWRITE || options.mode() == SaveMode.OVERWRITE_PARTITIONS;
    }

    /** The commit that creates a table cannot record a run. */
    private Optional<Snapshot> createEmpty() throws IOException {
        Transaction creation = begin(Optional.empty());
        layout(creation, DeltaTypes.schema(creation.getSchema(log.engine()), options.properties()));
        tryCommit(creation, List.of()); // after a conflict, another writer has created it
        return log.latest();
    }

    private boolean isDone(Optional<Snapshot> base) {
        if (base.isPresent() && options.mode() == SaveMode.ERROR_IF_EXISTS) {
            throw new EngineException(ErrorCode.OUTPUT_EXISTS, log.title() + " exists; set a mode()");
        }
        boolean isDone = base.flatMap(snapshot -> runName.flatMap(
                        name -> ((SnapshotImpl) snapshot).getLatestTransactionVersion(log.engine(), name)))
                .isPresent();
        return run.recover(position -> isDone) || isDone;
    }

    private Transaction begin(Optional<Snapshot> base) throws IOException {
        if (base.isEmpty()) {
            // Partition directories may be those of a concurrent or killed first write.
            TableStorage.requireNoOtherData(
                    log.location(),
                    name -> name.equals(DeltaLog.DIRECTORY)
                            || name.matches("part-\\d+-.{36}-\\d+\\.parquet")
                            || (name.contains("=") && !options.partitioning().isEmpty()));
            TableType.Struct row = RowSchemas.of(rowClass, rows.decimalTypes());
            CreateTableTransactionBuilder create = TableManager.buildCreateTableTransaction(
                            log.location(), (StructType) DeltaTypes.toDelta(row), ENGINE)
                    .withTableProperties(options.properties());
            List<String> columns = partitioning(new TableSchema(row, false, false));
            return (columns.isEmpty() ? create : create.withDataLayoutSpec(partitioned(columns))).build(log.engine());
        }
        Snapshot snapshot = base.get();
        UpdateTableTransactionBuilder update = snapshot.buildUpdateTableTransaction(ENGINE, Operation.WRITE);
        if (isOverwrite()) {
            for (String property : List.of("delta.appendOnly", "delta.enableChangeDataFeed")) {
                if (Boolean.parseBoolean(snapshot.getTableProperties().get(property))) {
                    throw invalid("it cannot be overwritten, because it has " + property);
                }
            }
            update = update.withMaxRetries(0); // Kernel would keep the files that the winner has added
        }
        return (runName.isPresent() ? update.withTransactionId(runName.get(), 0) : update).build(log.engine());
    }

    /** Returns the actions that remove the files that an overwrite replaces. */
    private List<Row> removals(Snapshot base, List<WrittenFile> files) throws IOException {
        if (!isOverwrite()) {
            return List.of();
        }
        Configuration settings = rows.session().configuration();
        boolean isDynamic = !base.getPartitionColumnNames().isEmpty()
                && (options.mode() == SaveMode.OVERWRITE_PARTITIONS
                        || settings.get(OutputSettings.PARTITION_OVERWRITE_MODE)
                                == OutputSettings.PartitionOverwriteMode.DYNAMIC);
        Set<String> written =
                files.stream().map(file -> TableValues.key(file.partition())).collect(Collectors.toSet());
        return new DeltaSnapshot(log, base, PartitionValues.zoneOf(settings))
                .removals(partition -> !isDynamic || written.contains(TableValues.key(partition)));
    }

    private static DataLayoutSpec partitioned(List<String> columns) {
        return DataLayoutSpec.partitioned(columns.stream().map(Column::new).toList());
    }

    private List<String> partitioning(TableSchema schema) {
        return options.partitioning().stream()
                .map(name -> schema.column(name, rowClass).name())
                .toList();
    }

    private DeltaLayout layout(Transaction transaction, TableSchema schema) {
        List<TableField> columns =
                DeltaSnapshot.partitionColumns(schema, transaction.getPartitionColumns(log.engine()));
        List<String> names = columns.stream().map(TableField::name).toList();
        if (!options.partitioning().isEmpty() && !names.equals(partitioning(schema))) {
            throw invalid("it is partitioned by " + names + ", not by " + options.partitioning());
        }
        for (TableField column : columns) {
            if (column.type().equals(new TableType.Scalar(TableType.Kind.BINARY))) {
                throw invalid("writing the binary partition column '" + column.name() + "' is not supported");
            }
        }
        var state = transaction.getTransactionState(log.engine());
        if (TransactionStateRow.isIcebergCompatV2Enabled(state)
                || TransactionStateRow.isIcebergCompatV3Enabled(state)) {
            throw invalid("writing a table with icebergCompat is not supported");
        }
        DeltaLayout layout = new DeltaLayout(TransactionStateRow.getTablePath(state), columns);
        // Kernel rejects here what it cannot write.
        Transaction.getWriteContext(log.engine(), state, layout.literals(Arrays.asList(new Object[columns.size()])));
        return layout;
    }

    private static Set<Integer> leftOut(Optional<Snapshot> base, DeltaLayout layout) {
        boolean storesPartitionColumns = base.filter(snapshot -> ((SnapshotImpl) snapshot)
                        .getProtocol()
                        .getReaderAndWriterFeatures()
                        .contains("materializePartitionColumns"))
                .isPresent();
        return storesPartitionColumns ? Set.of() : Set.copyOf(layout.sourceIds());
    }

    private boolean commit(Optional<Snapshot> read, Transaction planned, AddActions files) throws IOException {
        Optional<Snapshot> base = read;
        Transaction transaction = planned;
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            List<Row> actions = new ArrayList<>(base.isEmpty() ? List.of() : removals(base.get(), files.files()));
            actions.addAll(files.of(log.engine(), transaction));
            mayBeCommitted = true;
            if (tryCommit(transaction, actions)) {
                return true;
            }
            mayBeCommitted = false;
            base = log.latest();
            if (isDone(base)) {
                return false;
            }
            transaction = begin(base);
            if (!transaction.getSchema(log.engine()).equals(planned.getSchema(log.engine()))
                    || !layout(transaction, files.schema()).equals(files.layout())) {
                throw invalid("another writer has changed its columns meanwhile");
            }
        }
        throw new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                log.title() + " is unchanged: " + MAX_ATTEMPTS + " attempts to commit conflicted with other writers");
    }

    /**
     * Returns false if another writer has committed first. Any other failure of the store, such as a timeout, may have
     * followed a successful commit; a second commit would then remove the files of the first.
     */
    private boolean tryCommit(Transaction transaction, List<Row> actions) {
        try {
            runHooks(transaction.commit(
                    log.engine(), CloseableIterable.inMemoryIterable(Utils.toCloseableIterator(actions.iterator()))));
            return true;
        } catch (ConcurrentWriteException | MaxCommitRetryLimitReachedException | CommitStateUnknownException e) {
            boolean isConflict = e instanceof ConcurrentWriteException
                    || (e instanceof MaxCommitRetryLimitReachedException
                            && e.getCause() instanceof CommitFailedException failure
                            && failure.isConflict());
            if (!isConflict) {
                throw new EngineException(
                        ErrorCode.OUTPUT_NOT_WRITABLE,
                        log.title() + ": it is unknown whether the commit succeeded, so its data files are kept;"
                                + " check the table, or repeat a write that has a run id: "
                                + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                        e);
            }
            LoggerFactory.getLogger(DeltaWrite.class).info("Commit to {} conflicted: {}", log.title(), e.getMessage());
            return false;
        }
    }

    /** Writes a checkpoint when one is due. The commit is valid without it. */
    private void runHooks(TransactionCommitResult result) {
        for (PostCommitHook hook : result.getPostCommitHooks()) {
            try {
                if (hook.getType() == PostCommitHook.PostCommitHookType.CHECKPOINT) {
                    hook.threadSafeInvoke(log.engine());
                }
            } catch (IOException | RuntimeException e) {
                LoggerFactory.getLogger(DeltaWrite.class).warn("No checkpoint of {} was written", log.title(), e);
            }
        }
    }

    private EngineException invalid(String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, log.title() + ": " + reason);
    }
}
