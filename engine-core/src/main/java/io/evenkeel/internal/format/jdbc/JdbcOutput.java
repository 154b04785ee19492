package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.record.Records;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.jdbc.SqlBinder;
import io.evenkeel.operator.TaskContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a partition by a statement, in batches and in one transaction, which is committed when the driver
 * authorizes it: all rows of the partition are written once, or none. Immutable.
 *
 * @param connections opens the connection
 * @param sql the statement, with question marks
 * @param binder sets these
 * @param ledgers record which partitions are written, one per run and all alike; without one, a commit with an unknown
 *     outcome is repeated
 * @param batchRows how many rows are sent at a time
 * @param rowsMayMove whether a row may be in another partition when lost shuffle output is recomputed
 * @param check null if the ledger has no checksums
 */
record JdbcOutput<T>(
        ConnectionFactory connections,
        String sql,
        SqlBinder<T> binder,
        List<CommitLedger> ledgers,
        int batchRows,
        boolean rowsMayMove,
        @Nullable RowCheck check)
        implements PartitionAction<T, Long> {

    @Override
    public Long run(Records<T> rows, TaskContext context) throws Exception {
        int partition = context.partition().value();
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(false);
            boolean isWritten = isWritten(partition, connection);
            PartitionChecksum checksum = check == null || (isWritten && !check.compares())
                    ? null
                    : new PartitionChecksum(context, check, isWritten);
            if (isWritten) {
                requireSameRows(context);
                long count = count(rows, checksum);
                if (checksum != null) {
                    requireSameChecksum(checksum, partition, connection);
                }
                return count;
            }
            try {
                long written = write(rows, connection, context, checksum);
                for (CommitLedger ledger : ledgers) {
                    ledger.add(connection, partition);
                    if (checksum != null) {
                        for (int note : checksum.notes()) {
                            ledger.add(connection, note);
                        }
                    }
                    if (!ledger.releaseClaim(connection)) {
                        throw new EngineException(
                                ErrorCode.OUTPUT_NOT_WRITABLE,
                                "another run of the same name has written these rows; this run wrote no rows");
                    }
                }
                context.requireCommit();
                connection.commit();
                context.counters().addWritten(written, 0);
                return written;
            } catch (Throwable e) {
                rollBack(connection, e);
                throw e;
            }
        } catch (SQLException e) {
            context.checkCancelled();
            throw JdbcFailures.of("writing partition " + partition + " by " + sql, e);
        }
    }

    private boolean isWritten(int partition, Connection connection) throws SQLException {
        if (ledgers.isEmpty()) {
            return false;
        }
        boolean isWritten = ledgers.get(0).holds(connection, partition);
        connection.rollback(); // Nothing is locked while the rows are computed.
        return isWritten;
    }

    /** A scheduler that never heard of a commit recomputes indeterminate input freely, and starts a new attempt of the stage. */
    private void requireSameRows(TaskContext context) {
        if (rowsMayMove && context.attempt().stageAttempt().value() > 0) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE,
                    "partition " + context.partition().value()
                            + " was committed before shuffle output was lost, which cannot be"
                            + " recomputed consistently because its input is indeterminate, as the rows of a query are."
                            + " Delete what the job has written and run it again, or call checkpoint() on that input.");
        }
    }

    private void requireSameChecksum(PartitionChecksum checksum, int partition, Connection connection)
            throws SQLException {
        CommitLedger ledger = ledgers.get(0);
        boolean differs = checksum.differsFrom(ledger.parts(connection));
        connection.rollback();
        if (differs) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE,
                    "the run cannot be resumed: partition " + partition + " has other rows now than it has written."
                            + " Resuming could lose or duplicate rows. A function, a broadcast value, a reader's"
                            + " option or the input of a localCheckpoint may have changed, or a value such as a random"
                            + " number or a sum of doubles. "
                            + ledger.resetAdvice());
        }
    }

    /** Counts the rows that an attempt with an unknown outcome has already written. */
    private static long count(Records<?> rows, @Nullable PartitionChecksum checksum) throws Exception {
        long[] count = {0};
        rows.forEachRemaining(row -> {
            count[0]++;
            if (checksum != null) {
                checksum.add(row);
            }
            return true;
        });
        return count[0];
    }

    @SuppressWarnings("try") // the canceller only has to be open
    private long write(
            Records<T> rows, Connection connection, TaskContext context, @Nullable PartitionChecksum checksum)
            throws Exception {
        Database database = Database.of(connection);
        boolean isBatched = batchRows > 1 && !database.has(Trait.BATCHES_CHANGE_TIMES);
        try (PreparedStatement statement = connection.prepareStatement(sql);
                StatementCanceller canceller = StatementCanceller.of(statement, database, context)) {
            PreparedStatement parameters = binder instanceof ProgramBinder<?> own
                    ? SessionZoneParameters.wrap(statement, sql, database, own)
                    : statement;
            long[] written = {0};
            int[] pending = {0};
            rows.forEachRemaining(row -> {
                if (checksum != null) {
                    checksum.add(row); // The binder may change the row, and is not called for the comparison.
                }
                binder.bind(row, parameters);
                written[0]++;
                if (isBatched) {
                    statement.addBatch();
                } else {
                    statement.executeUpdate();
                }
                if (++pending[0] == batchRows || (binder instanceof RecordBinder<?> records && records.isBatchFull())) {
                    endBatch(statement, isBatched);
                    pending[0] = 0;
                    context.checkCancelled();
                }
                return true;
            });
            if (pending[0] > 0) {
                endBatch(statement, isBatched);
            }
            return written[0];
        }
    }

    private void endBatch(PreparedStatement statement, boolean isBatched) throws SQLException {
        if (isBatched) {
            statement.executeBatch();
        }
        if (binder instanceof RecordBinder<?> records) {
            records.startBatch();
        }
    }

    private static void rollBack(Connection connection, Throwable failure) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }
}
