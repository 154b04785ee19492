package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.jdbc.JdbcWrite;
import io.evenkeel.internal.jdbc.RowStatement;
import io.evenkeel.internal.jdbc.Zones;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.jdbc.SqlBinder;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Says how rows are written to a database; ends with {@link #insert} or {@link #execute}. Immutable: each call gives a new
 * one.
 *
 * <p>Each partition is written in one transaction, in batches: its rows are there all and once, or not at all, whatever
 * happens to tasks and executors. For that each transaction also writes a row to a table of the engine's, the ledger, which a
 * job clears when it has succeeded. A job that fails leaves the partitions that were committed before; with a
 * {@link #runId} the program can be started again and writes the others. What is read since the last run of a source is one
 * transaction as a whole.
 */
public final class JdbcWriter<T> {

    private static final String LEDGER = "evenkeel_commits";

    private final Dataset<T> rows;
    private final ConnectionFactory connections;
    private final Choices choices;

    private record Choices(Optional<String> ledger, Optional<String> run, Zones zones) {}

    JdbcWriter(Dataset<T> rows, ConnectionFactory connections) {
        this(
                rows,
                connections,
                new Choices(Optional.of(LEDGER), Optional.empty(), Zones.from(rows.session.configuration())));
    }

    private JdbcWriter(Dataset<T> rows, ConnectionFactory connections, Choices choices) {
        this.rows = rows;
        this.connections = connections;
        this.choices = choices;
    }

    private JdbcWriter<T> with(Optional<String> ledger, Optional<String> run, Zones zones) {
        return new JdbcWriter<>(rows, connections, new Choices(ledger, run, zones));
    }

    /** The name of the ledger, which is made where it is not there yet; {@code evenkeel_commits} unless said. */
    public JdbcWriter<T> ledger(String table) {
        return with(Optional.of(table), choices.run(), choices.zones());
    }

    /**
     * Writes without a ledger, for accounts that may not have one. Where a connection is lost while it commits, the rows of
     * that partition may then be there twice. This also permits tables without transactions, such as MyISAM, which keep the rows
     * of failed attempts.
     */
    public JdbcWriter<T> withoutLedger() {
        return with(Optional.empty(), choices.run(), choices.zones());
    }

    /**
     * Names the run, so that a program that is started again writes no row twice: nothing if the run was finished, else the
     * partitions that are missing. That needs rows that are the same when they are computed again, in as many partitions;
     * where they are not, a run that was cut off is refused. The ledger keeps a row for each partition, until somebody
     * deletes it.
     *
     * @param id such as {@code report-2026-12-18}; each table has runs of its own, and {@link #execute} one for each
     *     statement
     */
    public JdbcWriter<T> runId(String id) {
        if (id.isBlank()) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "a run id is a text such as report-2026-12-18");
        }
        return with(choices.ledger(), Optional.of(id), choices.zones());
    }

    /**
     * The time zone for times where only the component or only the column has one. Unless said, a moment such as an
     * {@link java.time.Instant} stands in a column without a time zone as its time in UTC, and a
     * {@link java.time.LocalDateTime} is one of the program's time zone in a column with one.
     */
    public JdbcWriter<T> zone(ZoneId zone) {
        return with(choices.ledger(), choices.run(), Zones.of(zone));
    }

    /**
     * Runs the job that inserts rows that are records of a class into a table: each component into the column of its name;
     * case, blanks and punctuation don't matter, and {@link io.evenkeel.record.ColumnName} gives another name.
     *
     * @return how many rows were written
     */
    public long insert(String table, Class<T> type) {
        CallSite site = CallSites.of("insert");
        return run(table, "", site, () -> {
            return RowStatement.insertInto(connections, table, type, choices.zones());
        });
    }

    /**
     * Runs the job that executes a statement for each row, such as an {@code INSERT} or a {@code MERGE}.
     *
     * @param sql the statement, with question marks
     * @param binder sets these for a row
     * @return for how many rows it was executed
     */
    public long execute(String sql, SqlBinder<? super T> binder) {
        CallSite site = CallSites.of("execute");
        ClosureCheck.check(binder, site);
        return run("", sql, site, () -> new RowStatement<>(sql, binder::bind));
    }

    private long run(String target, String sql, CallSite site, Supplier<RowStatement<T>> statement) {
        ClosureCheck.check(connections, site);
        MovingPositions positions = MovingPositions.of(rows.node);
        if (!positions.all().isEmpty()) {
            return runWhole(positions, site, statement);
        }
        JdbcWrite write = write(target, sql);
        if (write.isFinished()) {
            return 0;
        }
        RowStatement<T> each = statement.get();
        write.check(each);
        List<PartitionIndex> missing = missing(write);
        if (missing.isEmpty()) {
            return 0; // Another program has finished the run in the meantime.
        }
        AtomicLong written = new AtomicLong();
        try {
            rows.session.run(
                    rows.node, write.action(each), missing, site, (partition, count) -> written.addAndGet(count));
        } catch (RuntimeException | Error e) {
            write.fail(e);
            throw e;
        }
        write.finish();
        return written.get();
    }

    /** All rows in one transaction, in which the ledger has the names of the runs that the rows are read by. */
    private long runWhole(MovingPositions positions, CallSite site, Supplier<RowStatement<T>> statement) {
        String names = "what is read since the last run of '" + String.join("', '", positions.names()) + "'";
        if (choices.ledger().isEmpty() || choices.run().isPresent()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    names + " is written with a ledger, which tells whether the run is written, and without a runId()");
        }
        JdbcWrite write = JdbcWrite.once(connections, choices.ledger().get(), positions.runs());
        List<String> before = write.written();
        if (!before.isEmpty()) {
            write.forget(positions.moveOn(before));
            if (before.size() == positions.all().size()) {
                LoggerFactory.getLogger(JdbcWriter.class)
                        .info("An earlier start has written {}; the next one goes on behind it", names);
                return 0;
            }
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    names + " was written in part by an earlier start, which is noted now: start the program again");
        }
        RowStatement<T> each = statement.get();
        write.check(each);
        AtomicLong written = new AtomicLong();
        try {
            write.claim();
            positions.commitWith(Optional.empty());
            PlanNode together = rows.node.partitions() == 1 ? rows.node : rows.dealtOut(site, 1);
            rows.session.run(together, write.action(each), site, (partition, count) -> written.addAndGet(count));
        } catch (RuntimeException | Error e) {
            write.fail(e);
            throw e;
        }
        write.forget(positions.moveOn());
        return written.get();
    }

    private JdbcWrite write(String target, String sql) {
        if (choices.ledger().isEmpty()) {
            if (choices.run().isPresent()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the run '" + choices.run().get() + "' needs a ledger, which says what it has written");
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
        return write.begin(partitions, plan.hash(), plan.changing()).stream()
                .map(PartitionIndex::new)
                .toList();
    }
}
