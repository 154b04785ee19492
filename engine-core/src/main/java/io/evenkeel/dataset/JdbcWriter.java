package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.format.jdbc.JdbcWrite;
import io.evenkeel.internal.format.jdbc.RowCheck;
import io.evenkeel.internal.format.jdbc.RowStatement;
import io.evenkeel.internal.format.jdbc.Zones;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ValueRouting;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.jdbc.SqlBinder;
import io.evenkeel.record.Row;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Writes rows to a database. Set options, then call {@link #insert} or {@link #execute}. Immutable: each option returns
 * a new writer.
 *
 * <p>Each partition is written in batches within one transaction, so its rows are committed exactly once or not at all,
 * even if tasks or executors fail. To ensure this, each transaction also inserts a row into the ledger, a table that
 * the engine manages and clears when the job succeeds. A failed job leaves the partitions that it already committed;
 * with a {@link #runId}, a restarted application writes only the rest. Rows from an incremental source, which reads
 * what is new since the last run, are all written in a single transaction.
 */
public final class JdbcWriter<T> {

    private static final String LEDGER = "evenkeel_commits";

    private final Dataset<T> rows;
    private final ConnectionFactory connections;
    private final Choices choices;

    private record Choices(Optional<String> ledger, Optional<String> run, Zones zones, boolean hasOwnZone) {}

    JdbcWriter(Dataset<T> rows, ConnectionFactory connections) {
        this(
                rows,
                connections,
                new Choices(Optional.of(LEDGER), Optional.empty(), Zones.from(rows.session.configuration()), false));
    }

    private JdbcWriter(Dataset<T> rows, ConnectionFactory connections, Choices choices) {
        this.rows = rows;
        this.connections = connections;
        this.choices = choices;
    }

    private JdbcWriter<T> with(Optional<String> ledger, Optional<String> run) {
        return new JdbcWriter<>(rows, connections, new Choices(ledger, run, choices.zones(), choices.hasOwnZone()));
    }

    /**
     * Sets the name of the ledger table, which is created if it does not exist. The default is
     * {@code evenkeel_commits}.
     */
    public JdbcWriter<T> ledger(String table) {
        return with(Optional.of(table), choices.run());
    }

    /**
     * Writes without a ledger, for database accounts that cannot have one. If a connection is lost during a commit, the
     * rows of that partition may be written twice. This also permits tables without transactions, such as MyISAM, which
     * retain the rows of failed attempts.
     */
    public JdbcWriter<T> withoutLedger() {
        return with(Optional.empty(), choices.run());
    }

    /**
     * Names the run, so that a restarted application writes no row twice. It writes only the missing partitions, or
     * nothing if the run finished. Resuming requires that recomputation yields the same rows in the same number of
     * partitions; otherwise an interrupted run is rejected. The ledger retains one row per partition until the user
     * deletes it.
     *
     * @param id a name such as {@code report-2026-12-18}; each table has its own runs. All calls of {@link #execute}
     *     share theirs, so each statement needs another id
     */
    public JdbcWriter<T> runId(String id) {
        if (id.isBlank()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "a run id must be a string such as report-2026-12-18");
        }
        return with(choices.ledger(), Optional.of(id));
    }

    /**
     * Sets the time zone used when only one of a property and its column has a time zone. The default is
     * {@code evenkeel.session.timeZone}. If neither is set, a value such as an {@link java.time.Instant} is written in
     * UTC to a column without a time zone, and a {@link java.time.LocalDateTime} is interpreted in the JVM's default
     * time zone for a column with one.
     *
     * <p>With MySQL and MariaDB, this call also makes the engine convert the times that the binder of {@link #execute}
     * sets for {@code TIMESTAMP} columns. Without it, they are left to the driver unless the session reads such a column.
     */
    public JdbcWriter<T> zone(ZoneId zone) {
        return new JdbcWriter<>(rows, connections, new Choices(choices.ledger(), choices.run(), Zones.of(zone), true));
    }

    /**
     * Runs the job that inserts instances of a row class into a table. Properties are matched to columns by name,
     * ignoring case, spaces and punctuation; {@link io.evenkeel.record.ColumnName} overrides the name.
     *
     * @return the number of rows written
     */
    public long insert(String table, Class<T> type) {
        CallSite site = CallSites.of("insert");
        return run(table, "", site, () -> {
            return RowStatement.insertInto(connections, table, type, choices.zones());
        });
    }

    /** Works like {@link #insert(String, Class)} with the columns of {@link Dataset#toRows()}. */
    public long insert(String table) {
        Dataset<Row> converted = rows.toRows();
        RowClass columns = RowClass.of(converted.schema());
        return new JdbcWriter<>(converted, connections, choices)
                .run(
                        table,
                        "",
                        CallSites.of("insert"),
                        () -> RowStatement.insertInto(connections, table, columns, choices.zones()));
    }

    /**
     * Runs the job that executes a statement for each row, such as an {@code INSERT} or a {@code MERGE}.
     *
     * @param sql the statement, with {@code ?} placeholders
     * @param binder binds the placeholders for one row
     * @return the number of rows for which the statement was executed
     */
    public long execute(String sql, SqlBinder<? super T> binder) {
        CallSite site = CallSites.of("execute");
        ClosureCheck.check(binder, site);
        return run(
                "",
                sql,
                site,
                () -> choices.hasOwnZone()
                        ? RowStatement.inZone(sql, binder, choices.zones().components())
                        : RowStatement.of(connections, sql, binder, choices.zones(), rows.session.timestampReads));
    }

    private long run(String target, String sql, CallSite site, Supplier<RowStatement<T>> statement) {
        ClosureCheck.check(connections, site);
        MovingPositions positions = MovingPositions.of(rows.node);
        if (!positions.all().isEmpty()) {
            return runWhole(positions, site, statement);
        }
        JdbcWrite write = write(target, sql);
        if (write.isFinished()) {
            LoggerFactory.getLogger(JdbcWriter.class)
                    .warn(
                            "The run '{}' is already complete, so {} writes nothing",
                            choices.run().orElse(""),
                            site);
            return 0;
        }
        RowStatement<T> each = statement.get();
        write.check(each);
        List<PartitionIndex> missing = missing(write);
        if (missing.isEmpty()) {
            return 0; // Another program has finished the run in the meantime.
        }
        AtomicLong written = new AtomicLong();
        int partitions = rows.node.partitions();
        boolean isChecked = choices.run().isPresent() && partitions > 1 && RepeatedPlan.needsChecksums(rows.node);
        // A retried task runs the same functions, so only recomputed values can move its rows.
        boolean comparesRetries = ValueRouting.mayMoveRows(rows.node)
                || RepeatedPlan.localCheckpoint(rows.node).isPresent();
        PartitionAction<T, Long> action =
                write.action(each, rowsMayMove(), isChecked ? RowCheck.of(partitions, comparesRetries) : null);
        SuccessiveJobs jobs = new SuccessiveJobs(rows.session, rows.node, site);
        try {
            if (isChecked && missing.size() < partitions) {
                // The tasks of written partitions only compare their rows, and must do so before others commit.
                jobs.run(
                        write.action(each, rowsMayMove(), RowCheck.of(partitions, true)),
                        allBut(missing),
                        (partition, count) -> {});
            }
            jobs.run(action, missing, (partition, count) -> written.addAndGet(count));
        } catch (RuntimeException | Error e) {
            write.fail(e);
            throw e;
        }
        write.finish();
        return written.get();
    }

    /** Writes all rows in one transaction, which also records the runs of their incremental sources in the ledger. */
    private long runWhole(MovingPositions positions, CallSite site, Supplier<RowStatement<T>> statement) {
        String names = "the data read since the last run of '" + String.join("', '", positions.names()) + "'";
        if (choices.ledger().isEmpty() || choices.run().isPresent()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    names
                            + " is written with a ledger, which records whether the run is complete, and without a runId()");
        }
        JdbcWrite write = JdbcWrite.once(connections, choices.ledger().get(), positions.runs());
        List<String> before = write.written();
        if (!before.isEmpty()) {
            write.forget(positions.moveOn(before));
            if (before.size() == positions.all().size()) {
                LoggerFactory.getLogger(JdbcWriter.class)
                        .info("An earlier attempt has already written {}; the next run continues after it", names);
                return 0;
            }
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    names
                            + " was written in part by an earlier attempt, which is now recorded: start the program again");
        }
        RowStatement<T> each = statement.get();
        write.check(each);
        AtomicLong written = new AtomicLong();
        try {
            write.claim();
            positions.commitWith(Optional.empty());
            PlanNode together = rows.node.partitions() == 1 ? rows.node : rows.dealtOut(site, 1);
            rows.session.run(
                    together, write.action(each, false, null), site, (partition, count) -> written.addAndGet(count));
        } catch (RuntimeException | Error e) {
            write.fail(e);
            throw e;
        }
        write.forget(positions.moveOn());
        return written.get();
    }

    private List<PartitionIndex> allBut(List<PartitionIndex> partitions) {
        Set<PartitionIndex> excluded = Set.copyOf(partitions);
        return IntStream.range(0, rows.node.partitions())
                .mapToObj(PartitionIndex::new)
                .filter(partition -> !excluded.contains(partition))
                .toList();
    }

    private boolean rowsMayMove() {
        return rows.node.partitions() > 1
                && PlanOrder.of(rows.node).stream()
                        .anyMatch(node ->
                                node instanceof ExchangeNode && node.determinism() == Determinism.INDETERMINATE);
    }

    private JdbcWrite write(String target, String sql) {
        if (choices.ledger().isEmpty()) {
            if (choices.run().isPresent()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the run '" + choices.run().get() + "' needs a ledger, which records what it has written");
            }
            return JdbcWrite.withoutLedger(connections);
        }
        String ledger = choices.ledger().get();
        return choices.run()
                .map(id -> JdbcWrite.once(connections, ledger, id, target, sql))
                .orElseGet(() -> JdbcWrite.once(connections, ledger));
    }

    private List<PartitionIndex> missing(JdbcWrite write) {
        int partitions = rows.node.partitions();
        if (choices.run().isEmpty()) {
            return IntStream.range(0, partitions).mapToObj(PartitionIndex::new).toList();
        }
        RepeatedPlan plan = RepeatedPlan.of(rows);
        Optional<String> changing = plan.changing()
                .or(() -> write.lacksChecksums()
                        ? RepeatedPlan.unverifiable(rows.node, write.hasSplits())
                        : Optional.empty());
        return write.begin(partitions, plan.hash(), plan.splits(), changing).stream()
                .map(PartitionIndex::new)
                .toList();
    }
}
