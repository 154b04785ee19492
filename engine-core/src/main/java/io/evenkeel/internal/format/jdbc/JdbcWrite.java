package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.jdbc.ConnectionFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One job that writes to a database, from preparation to completion. Confined to the driver's thread that runs the job.
 */
public final class JdbcWrite {

    private static final int BATCH_ROWS = 1_000;

    private final ConnectionFactory connections;
    private final List<CommitLedger> ledgers;
    private final @Nullable NamedRun named;

    private JdbcWrite(ConnectionFactory connections, List<CommitLedger> ledgers, @Nullable NamedRun named) {
        this.connections = connections;
        this.ledgers = List.copyOf(ledgers);
        this.named = named;
    }

    /** Returns a job without a ledger: a commit with an unknown outcome is written again. */
    public static JdbcWrite withoutLedger(ConnectionFactory connections) {
        return new JdbcWrite(connections, List.of(), null);
    }

    /**
     * Returns a job that writes each partition once.
     *
     * @param ledgerTable the name of the table that records which partitions are written; created if it is missing
     * @throws io.evenkeel.error.EngineException if that can't be done
     */
    public static JdbcWrite once(ConnectionFactory connections, String ledgerTable) {
        new LedgerTable(ledgerTable).prepare(connections);
        return new JdbcWrite(
                connections,
                List.of(new CommitLedger(ledgerTable, UUID.randomUUID().toString())),
                null);
    }

    /**
     * Returns such a job for a few named runs: their sources ask which of them are {@link #written}. The job needs a
     * {@link #claim}.
     *
     * @param runs of at most 36 characters each
     */
    public static JdbcWrite once(ConnectionFactory connections, String ledgerTable, List<String> runs) {
        new LedgerTable(ledgerTable).prepare(connections);
        return new JdbcWrite(
                connections,
                runs.stream()
                        .map(run -> new CommitLedger(ledgerTable, run).withNewClaim())
                        .toList(),
                null);
    }

    /**
     * Returns a job that writes each partition once, however often its program is started.
     *
     * @param run names it
     * @param target the table that it inserts into, or empty; jobs of the same name that write to other tables are
     *     other runs
     * @param statement by which it writes
     * @param ledgerTable as in {@link #once(ConnectionFactory, String)}
     */
    public static JdbcWrite once(
            ConnectionFactory connections, String ledgerTable, String run, String target, String statement) {
        new LedgerTable(ledgerTable).prepare(connections);
        try {
            NamedRun named = NamedRun.find(run, target, statement, connections, ledgerTable);
            return new JdbcWrite(connections, List.of(named.ledger()), named);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Returns whether an earlier start of the program has written everything. */
    public boolean isFinished() {
        try {
            return named != null && named.isFinished();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Returns whether an earlier start of a named run has written a partition without its checksum. */
    public boolean lacksChecksums() {
        try {
            return Objects.requireNonNull(named).lacksChecksums();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Returns whether an earlier start of a named run has stored how its input was split. */
    public boolean hasSplits() {
        try {
            return Objects.requireNonNull(named).hasSplits();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /**
     * Returns the partitions of a named run that are still to be written.
     *
     * @param plan a hash of how the rows are computed, and from what
     * @param splits a hash of where the partitions of the sources begin and end, then other forms that an earlier start
     *     may have stored
     * @param changing the operation that yields different rows when recomputed, if any
     * @throws io.evenkeel.error.EngineException if an earlier start has written partitions that are inconsistent with
     *     these
     */
    public List<Integer> begin(int partitions, int plan, List<Integer> splits, Optional<String> changing) {
        try {
            return Objects.requireNonNull(named).begin(partitions, plan, splits, changing);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Returns the runs whose rows an earlier start has written. */
    public List<String> written() {
        List<String> written = new ArrayList<>();
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true);
            for (CommitLedger ledger : ledgers) {
                if (ledger.parts(connection).stream().anyMatch(part -> part >= 0)) {
                    written.add(ledger.run());
                }
            }
        } catch (SQLException e) {
            throw failed(e);
        }
        return written;
    }

    private static RuntimeException failed(SQLException cause) {
        return JdbcFailures.of("checking what an earlier attempt has written", cause);
    }

    /** Registers this program as a writer of its runs. Must precede noting them in the positions of their sources. */
    public void claim() {
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true);
            for (CommitLedger ledger : ledgers) {
                ledger.add(connection, Objects.requireNonNull(ledger.claim()));
            }
        } catch (SQLException e) {
            throw JdbcFailures.of("writing to the ledger", e);
        }
    }

    /** Checks before the job that the rows of a failed attempt can be rolled back. */
    public void check(RowStatement<?> statement) {
        if (!ledgers.isEmpty()) {
            TableEngine.requireTransactions(connections, statement.sql());
        }
    }

    /**
     * Returns the action that each task applies to its rows.
     *
     * @param rowsMayMove whether a row may be in another partition when lost shuffle output is recomputed
     * @param check null if the ledger gets no checksums
     */
    public <T> PartitionAction<T, Long> action(
            RowStatement<T> statement, boolean rowsMayMove, @Nullable RowCheck check) {
        return new JdbcOutput<>(
                connections, statement.sql(), statement.binder(), ledgers, BATCH_ROWS, rowsMayMove, check);
    }

    /** Called when the job has succeeded, so that no attempt of it comes any more. */
    public void finish() {
        if (named == null) {
            forget(ledgers.stream().map(CommitLedger::run).toList());
        }
    }

    /** Deletes the ledger entries of runs that will not be queried again. */
    public void forget(List<String> runs) {
        if (runs.isEmpty()) {
            return;
        }
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true);
            for (CommitLedger ledger : ledgers) {
                if (runs.contains(ledger.run())) {
                    ledger.forget(connection);
                }
            }
        } catch (SQLException e) { // All rows are written: to fail now would have them written again.
            LoggerFactory.getLogger(JdbcWrite.class)
                    .warn("Rows of {} could not be removed: {}", ledgers, e.getMessage());
        }
    }

    /** Called when the job has failed. */
    public void fail(Throwable failure) {
        try {
            if (named != null) {
                named.forgetIfUnwritten();
            } else if (ledgers.stream().anyMatch(ledger -> ledger.claim() != null)) {
                try (Connection connection = connections.open()) {
                    connection.setAutoCommit(true);
                    for (CommitLedger ledger : ledgers) {
                        ledger.releaseClaim(connection);
                    }
                }
            }
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }
}
