package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.format.scan.BatchedRows;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanRecords;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a query that is running. Confined to the task's thread; closes the connection. */
final class QueryRows<R> implements ScanRecords<R> {

    private static final int CHECK_EVERY = 1 << 10;

    /** A batch ends early when its strings and byte arrays have this total length. */
    private static final int MOST_BATCH_LENGTH = 1 << 22;

    private final RunningQuery query;
    private final ResultSet result;
    private final @Nullable FetchSize fetchSize;
    private final ResultSetMapper.Bound<R> maker;
    private final TaskContext context;
    /** Null unless the rows are records that can be stored in columns. */
    private final @Nullable BatchedRows batches;

    private long rows;
    private boolean ended;
    private boolean closed;

    private QueryRows(
            RunningQuery query, List<SqlColumn> columns, ResultSetMapper.Bound<R> maker, TaskContext context) {
        this.query = query;
        this.result = query.result();
        this.fetchSize = query.database().has(Trait.ADAPTIVE_FETCH)
                ? new FetchSize(result, columns, query.database().fetchRows())
                : null;
        this.maker = maker;
        this.context = context;
        this.batches = maker instanceof ResultSetMapper.BoundRecords<R> records
                ? ScanBatch.of(records.type())
                        .map(batch -> new BatchedRows(batch, context))
                        .orElse(null)
                : null;
    }

    /** Starts a query for some of its rows; the caller closes the connection if that fails. */
    static <R> QueryRows<R> open(
            Connection connection, String query, KeyRange range, ResultSetMapper<R> maker, TaskContext context)
            throws SQLException {
        Database database = Database.of(connection);
        DriverTimes times = new DriverTimes(database);
        times.prepareReading(connection);
        // Duplicate labels must be rejected as they are without a range.
        List<String> labels =
                range.isRestricted() && database.has(Trait.RENAMES_DUPLICATES) ? labels(connection, query) : List.of();
        RunningQuery running = RunningQuery.start(connection, database, query, range, times, context);
        try {
            List<SqlColumn> columns =
                    new ArrayList<>(SqlColumn.of(running.result().getMetaData(), database));
            if (labels.size() == columns.size()) {
                for (int i = 0; i < labels.size(); i++) {
                    columns.set(i, columns.get(i).withName(labels.get(i)));
                }
            }
            return new QueryRows<>(running, columns, maker.bind(columns, times), context);
        } catch (SQLException | RuntimeException e) {
            Closing.after(e, () -> running.close(false));
            throw e;
        }
    }

    /** Returns the labels of a query without running it; none if the driver cannot describe it. */
    private static List<String> labels(Connection connection, String query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            ResultSetMetaData described = statement.getMetaData();
            List<String> labels = new ArrayList<>();
            for (int i = 1; described != null && i <= described.getColumnCount(); i++) {
                labels.add(described.getColumnLabel(i));
            }
            return labels;
        }
    }

    private boolean next() {
        if (ended || closed) {
            return false;
        }
        try {
            ended = !result.next();
            if (!ended && fetchSize != null) {
                fetchSize.observeRow();
            }
        } catch (SQLException e) {
            context.checkCancelled();
            throw JdbcFailures.of("the query " + query.sql(), e);
        }
        if (!ended) {
            context.counters().addRead(1, 0);
            if (++rows % CHECK_EVERY == 0) {
                context.checkCancelled();
            }
        }
        return !ended;
    }

    /** Reads rows into columns without creating records; returns false if they were the last ones. */
    private boolean fill(ScanBatch open) {
        ResultSetMapper.Bound<@Nullable Object[]> components = ((ResultSetMapper.BoundRecords<R>) maker).components();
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

    /** Stores a row's components, and returns the total length of its strings and byte arrays. */
    private static long put(@Nullable Object[] components, ScanBatch open, int at) {
        long length = 0;
        for (int i = 0; i < components.length; i++) {
            if (open.isWanted(i)) {
                open.column(i).set(at, components[i]);
                length += components[i] instanceof String text
                        ? text.length()
                        : components[i] instanceof byte[] bytes ? bytes.length : 0;
            }
        }
        return length;
    }

    private <T> T row(ResultSetMapper.Bound<T> of) {
        try {
            return of.make(result);
        } catch (SQLException e) {
            throw JdbcFailures.of("reading row " + rows + " of the query " + query.sql(), e);
        }
    }

    @Override
    public @Nullable BatchedRows batches() {
        return batches;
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
            query.close(ended);
        } catch (SQLException e) {
            throw new IOException("a connection can't be closed: " + e.getMessage(), e);
        }
    }
}
