package io.evenkeel.internal.jdbc;

import io.evenkeel.internal.column.BatchedRows;
import io.evenkeel.internal.column.OpenRecords;
import io.evenkeel.internal.jdbc.Database.Trait;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.temporal.Temporal;
import org.jspecify.annotations.Nullable;

/** The rows of a query that is running. Confined to the task's thread; closes the connection. */
final class QueryRows<R> implements Records<R> {

    private static final int CHECK_EVERY = 1 << 10;

    /** A batch ends early where its texts and bytes are so long together. */
    private static final int MOST_BATCH_LENGTH = 1 << 22;

    private final Connection connection;
    private final Database database;
    private final String query;
    private final PreparedStatement statement;
    private final ResultSet result;
    private final ResultMaker.Bound<R> maker;
    private final TaskContext context;
    /** Null where rows are no records that can be taken apart. */
    private final @Nullable BatchedRows batches;

    private long rows;
    private boolean ended;
    private boolean closed;

    private QueryRows(
            Connection connection,
            Database database,
            String query,
            PreparedStatement statement,
            ResultSet result,
            ResultMaker.Bound<R> maker,
            TaskContext context) {
        this.connection = connection;
        this.database = database;
        this.query = query;
        this.statement = statement;
        this.result = result;
        this.maker = maker;
        this.context = context;
        this.batches = maker instanceof ResultMaker.BoundRecords<R> records
                ? OpenRecords.of(records.type()).map(BatchedRows::new).orElse(null)
                : null;
    }

    /** Starts a query for some of its rows; the caller closes the connection if that fails. */
    static <R> QueryRows<R> open(
            Connection connection, String query, KeyRange range, ResultMaker<R> maker, TaskContext context)
            throws SQLException {
        Database database = Database.of(connection);
        connection.setAutoCommit(false); // Without a transaction some drivers fetch all rows at once.
        String restricted = range.restrict(query, database);
        PreparedStatement statement = connection.prepareStatement(restricted);
        statement.setFetchSize(database.fetchRows());
        DriverTimes times = new DriverTimes();
        int place = 0;
        for (Temporal time : range.times()) {
            times.set(statement, ++place, time);
        }
        ResultSet result = statement.executeQuery();
        try {
            ResultMaker.Bound<R> bound = maker.bind(SqlColumn.of(result.getMetaData(), database));
            return new QueryRows<>(connection, database, restricted, statement, result, bound, context);
        } catch (RuntimeException e) {
            close(connection, database, statement, result, false);
            throw e;
        }
    }

    private boolean next() {
        if (ended || closed) {
            return false;
        }
        try {
            ended = !result.next();
        } catch (SQLException e) {
            throw JdbcFailures.of("the query " + query, e);
        }
        if (!ended) {
            context.counters().addRead(1, 0);
            if (++rows % CHECK_EVERY == 0) {
                context.checkCancelled();
            }
        }
        return !ended;
    }

    /** Puts rows into columns, without making records; false if they were the last ones. */
    private boolean fill(OpenRecords open) {
        ResultMaker.Bound<@Nullable Object[]> components = ((ResultMaker.BoundRecords<R>) maker).components();
        int count = 0;
        try {
            for (long length = 0; count < open.room() && length < MOST_BATCH_LENGTH && next(); count++) {
                length += put(row(components), open, open.size() + count);
            }
        } finally {
            open.added(count);
        }
        return !ended && !closed;
    }

    /** Gives how long the texts and bytes among them are. */
    private static long put(@Nullable Object[] components, OpenRecords open, int at) {
        long length = 0;
        for (int i = 0; i < components.length; i++) {
            if (open.isWanted(i)) {
                OpenRecords.repeat(components[i], open.column(i), at, 1);
                length += components[i] instanceof String text
                        ? text.length()
                        : components[i] instanceof byte[] bytes ? bytes.length : 0;
            }
        }
        return length;
    }

    private <T> T row(ResultMaker.Bound<T> of) {
        try {
            return of.make(result);
        } catch (SQLException e) {
            throw JdbcFailures.of("reading row " + rows + " of the query " + query, e);
        }
    }

    @Override
    public boolean tryAdvance(Sink<? super R> sink) throws Exception {
        return !forEachRemaining(row -> {
            sink.accept(row);
            return false;
        });
    }

    @Override
    @SuppressWarnings("unchecked") // the columns are those of such records
    public boolean forEachRemaining(Sink<? super R> sink) throws Exception {
        if (batches != null && !closed && !batches.push((Sink<Object>) sink, this::fill)) {
            return false;
        }
        while (next()) {
            if (!sink.accept(row(maker))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            close(connection, database, statement, result, ended);
        } catch (SQLException e) {
            throw new IOException("a connection can't be closed: " + e.getMessage(), e);
        }
    }

    /** Some drivers can do nothing else while a result is open, and some close it only when all rows have come. */
    private static void close(
            Connection connection, Database database, PreparedStatement statement, ResultSet result, boolean ended)
            throws SQLException {
        try (connection) {
            if (!ended && database.has(Trait.KEEPS_SENDING)) {
                connection.abort(Runnable::run);
            } else {
                result.close();
                statement.close();
                connection.rollback(); // Nothing was written; it ends the reading transaction.
            }
        }
    }
}
