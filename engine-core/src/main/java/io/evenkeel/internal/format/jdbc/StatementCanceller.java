package io.evenkeel.internal.format.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.operator.TaskContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Cancels a statement in the server when its task is interrupted; drivers ignore interrupts. It must be closed before
 * the connection, which a pool may hand to another user. Thread-safe.
 */
final class StatementCanceller implements AutoCloseable {

    private final AtomicBoolean isCancelling = new AtomicBoolean();

    @GuardedBy("this")
    private @Nullable Statement statement;

    private StatementCanceller(Statement statement) {
        this.statement = statement;
    }

    static StatementCanceller of(Statement statement, Database database, TaskContext context) {
        StatementCanceller canceller = new StatementCanceller(statement);
        context.onInterrupt(() -> canceller.startCancelling(database));
        return canceller;
    }

    /** Cancelling opens a connection, which the thread that interrupts tasks must not wait for. */
    private void startCancelling(Database database) {
        if (isCancelling.compareAndSet(false, true)) {
            Thread thread = new Thread(() -> cancel(database), "evenkeel-jdbc-cancel");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private synchronized void cancel(Database database) {
        try {
            if (statement != null) {
                statement.cancel();
                if (database == Database.POSTGRESQL) { // Its Statement.cancel does nothing while a cursor fetches.
                    Connection driver = statement.getConnection().unwrap(Connection.class);
                    driver.getClass().getMethod("cancelQuery").invoke(driver);
                }
            }
        } catch (SQLException | ReflectiveOperationException e) {
            LoggerFactory.getLogger(StatementCanceller.class).debug("A statement could not be cancelled", e);
        } finally {
            isCancelling.set(false);
        }
    }

    @Override
    public synchronized void close() {
        statement = null;
    }
}
