package io.evenkeel.iceberg;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.format.table.RowSchemas;
import io.evenkeel.internal.parquet.DataFileFormat;
import io.evenkeel.internal.parquet.DataFileJob;
import io.evenkeel.internal.parquet.TableRun;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.parquet.ParquetCompression;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.Transactions;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.util.PropertyUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One write: it checks the table, runs the job, and commits. The library repeats a commit that lost a race. If the
 * winner's change conflicts with this one, the rows to delete are found again in its snapshot; the data files are written
 * only once. Confined to the thread that waits for the job.
 */
final class IcebergWrite<R> {

    private static final int MAX_ATTEMPTS = 10;

    private final Dataset<R> rows;
    private final RowClass rowClass;
    private final TableAddress address;
    private final TableHome home;
    private final WriteOptions options;
    private final SaveMode mode;
    private final TableRun run;

    /** Whether the table may refer to the new files, so that they must not be deleted. */
    private boolean mayBeCommitted;

    IcebergWrite(Dataset<R> rows, RowClass rowClass, TableAddress address, TableHome home, WriteOptions options) {
        this.rows = rows;
        this.rowClass = rowClass;
        this.address = address;
        this.home = home;
        this.options = options;
        this.mode = options.effectiveMode(rows.session().configuration());
        this.run = new TableRun(options.runId(), rows.positions());
    }

    /** Returns false if the run was already committed. */
    boolean run() {
        if (DirectoryHome.isMetadataFile(address.name())) {
            throw invalid("a metadata file can only be read; name the table's directory or use its catalog");
        } else if (mode == SaveMode.OVERWRITE || mode == SaveMode.OVERWRITE_PARTITIONS) {
            run.requireNoPositions("an overwrite");
        }
        Optional<Table> existing = home.load();
        if (existing.isPresent() && isDone(existing.get())) {
            return false;
        }
        Optional<Transaction> creation = existing.isPresent() ? Optional.empty() : Optional.of(create());
        Table table = existing.orElseGet(() -> creation.orElseThrow().table());
        TableSchema schema = IcebergTypes.schema(table.schema());
        RowChange change = new RowChange(rows.session(), address, mode, options, table.schema(), rowClass);
        check(table, change, existing.isPresent());
        List<WrittenFile> files =
                DataFileJob.write(address.title(), rows, format(table, schema), new IcebergLayout(table));
        try {
            change.add(files, new FileMetrics(table));
            run.beforeCommit();
            boolean isNew = (creation.isPresent() && commit(creation.get(), change, Optional.empty()))
                    || commitToExisting(table, creation.isPresent(), change);
            run.afterCommit();
            return isNew;
        } finally {
            if (!mayBeCommitted) {
                DataFileJob.delete(files);
            }
        }
    }

    private boolean isDone(Table table) {
        IcebergSnapshot.requireSupported(table);
        if (new RunGuard(table, run).recover()) {
            LoggerFactory.getLogger(IcebergWrite.class).info("{} already has this run", address.title());
            return true;
        } else if (mode == SaveMode.ERROR_IF_EXISTS) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS, address.title() + " exists; set a mode(), overwriteWhere() or upsertBy()");
        }
        return false;
    }

    private Transaction create() {
        address.requireNoVersion();
        Schema schema = IcebergTypes.toIceberg(RowSchemas.of(rowClass, rows.decimalTypes()));
        return home.create(
                schema, PartitionSpecs.parse(options.partitioning(), schema, rowClass), options.properties());
    }

    private void check(Table table, RowChange change, boolean exists) {
        IcebergSnapshot.requireSupported(table);
        if (exists && !options.partitioning().isEmpty()) {
            List<String> own = PartitionSpecs.describe(table.spec());
            if (!own.equals(
                    PartitionSpecs.describe(PartitionSpecs.parse(options.partitioning(), table.schema(), rowClass)))) {
                throw invalid("it is partitioned by " + own + ", not by " + options.partitioning());
            }
        }
        change.check(table);
    }

    private DataFileFormat format(Table table, TableSchema schema) {
        String codec = table.properties().getOrDefault(TableProperties.PARQUET_COMPRESSION, "zstd");
        ParquetCompression compression = switch (codec.toLowerCase(Locale.ROOT)) {
            case "uncompressed", "none" -> ParquetCompression.NONE;
            case "snappy" -> ParquetCompression.SNAPPY;
            case "gzip" -> ParquetCompression.GZIP;
            case "zstd" -> ParquetCompression.ZSTD;
            default -> throw invalid("writing with the compression codec " + codec + " is not supported");
        };
        long targetBytes = options.targetBytes()
                .orElseGet(() -> PropertyUtil.propertyAsLong(
                        table.properties(),
                        TableProperties.WRITE_TARGET_FILE_SIZE_BYTES,
                        TableProperties.WRITE_TARGET_FILE_SIZE_BYTES_DEFAULT));
        return new DataFileFormat(schema, rowClass, Set.of(), compression, targetBytes);
    }

    /**
     * @param planned the table for which the files were written
     * @param wasNew whether another writer created the table first
     */
    private boolean commitToExisting(Table planned, boolean wasNew, RowChange change) {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            Table table = home.load().orElseThrow(() -> invalid("it could not be created, or was dropped meanwhile"));
            if (isDone(table)) {
                return false;
            }
            boolean isSame = wasNew
                    ? table.schema().sameSchema(planned.schema())
                            && table.spec().equals(planned.spec())
                    : Objects.equals(uuid(table), uuid(planned));
            if (!isSame) {
                throw invalid("another writer has created a different table of this name meanwhile");
            }
            change.check(table);
            if (commit(
                    Transactions.newTransaction(table.name(), new RunGuard(table, run)), change, Optional.of(table))) {
                return true;
            }
        }
        throw new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                address.title() + " is unchanged: " + MAX_ATTEMPTS
                        + " attempts to commit conflicted with other writers");
    }

    private static @Nullable String uuid(Table table) {
        return ((HasTableOperations) table).operations().current().uuid();
    }

    /** Returns false after a conflict. */
    private boolean commit(Transaction transaction, RowChange change, Optional<Table> base) {
        List<String> deleteFiles = new ArrayList<>();
        try {
            RunGuard.stage(run, change.plan(transaction, base, deleteFiles), transaction);
            mayBeCommitted = true;
            transaction.commitTransaction();
            return true;
        } catch (CommitFailedException | ValidationException | AlreadyExistsException e) {
            if (!mayBeCommitted) {
                throw e;
            }
            mayBeCommitted = false;
            LoggerFactory.getLogger(IcebergWrite.class)
                    .info("Commit to {} conflicted: {}", address.title(), e.getMessage());
            return false;
        } finally {
            if (!mayBeCommitted) {
                deleteFiles.forEach(TableStorage::delete);
            }
        }
    }

    private EngineException invalid(String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, address.title() + ": " + reason);
    }
}
