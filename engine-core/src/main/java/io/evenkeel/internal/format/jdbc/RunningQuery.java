package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.operator.TaskContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * A query that has been started for one partition, with its open result. Owns the connection once it has started. Confined to the
 * task's thread.
 */
record RunningQuery(
        Connection connection,
        Database database,
        String sql,
        Statement statement,
        StatementCanceller canceller,
        ResultSet result) {

    /** Starts a query. The caller closes the connection if that fails. */
    static RunningQuery start(
            Connection connection,
            Database database,
            String query,
            KeyRange range,
            DriverTimes times,
            TaskContext context)
            throws SQLException {
        connection.setAutoCommit(false); // Without a transaction some drivers fetch all rows at once.
        if (database.has(Trait.DROPS_SLOW_READERS)) {
            allowPauses(connection);
        }
        try {
            return execute(connection, database, query, range, times, context);
        } catch (SQLException e) {
            context.checkCancelled();
            // The partition column is an SQL expression. If that is invalid, it may be a label that needs quotes.
            Optional<KeyRange> quoted =
                    mayBeInvalidName(e) ? withQuotedColumn(connection, query, range, e) : Optional.empty();
            if (quoted.isEmpty()) {
                throw e;
            }
            return execute(connection, database, query, quoted.get(), times, context);
        }
    }

    /** Rows are fetched no faster than the program's functions take them. */
    private static void allowPauses(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(
                    "SET SESSION net_write_timeout = CAST(GREATEST(@@net_write_timeout, 3600) AS UNSIGNED)");
        } catch (SQLException e) {
            // Other servers speak the protocol, and may lack the variable.
            LoggerFactory.getLogger(RunningQuery.class).debug("net_write_timeout cannot be raised", e);
        }
    }

    private static RunningQuery execute(
            Connection connection,
            Database database,
            String query,
            KeyRange range,
            DriverTimes times,
            TaskContext context)
            throws SQLException {
        boolean needsCast =
                database.has(Trait.NUMBERS_BECOME_TIMES) && range.isNumeric() && isOfTimes(connection, query, range);
        String sql = (needsCast ? range.ofNumber() : range).restrict(query, database);
        Statement statement = database.has(Trait.QUESTION_MARK_OPERATORS)
                ? connection.createStatement()
                : prepare(connection, sql, range, times);
        statement.setFetchSize(database.fetchRows());
        StatementCanceller canceller = StatementCanceller.of(statement, database, context);
        try {
            ResultSet result = database.has(Trait.QUESTION_MARK_OPERATORS)
                    ? statement.executeQuery(sql)
                    : ((PreparedStatement) statement).executeQuery();
            return new RunningQuery(connection, database, sql, statement, canceller, result);
        } catch (SQLException | RuntimeException e) {
            canceller.close();
            Closing.after(e, statement);
            throw e;
        }
    }

    private static boolean isOfTimes(Connection connection, String query, KeyRange range) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet empty = statement.executeQuery(range.describeColumn(query))) {
            String type = empty.getMetaData().getColumnTypeName(1);
            return type.equals("YEAR") || type.startsWith("DATE") || type.startsWith("TIME");
        }
    }

    private static PreparedStatement prepare(Connection connection, String sql, KeyRange range, DriverTimes times)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        int place = 0;
        for (Temporal time : range.times()) {
            times.setBound(statement, ++place, time);
        }
        return statement;
    }

    /** Class 42 is "syntax error or access rule violation". SQL Server uses S0 for it, and SQLite has no states. */
    private static boolean mayBeInvalidName(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || state.startsWith("42") || state.startsWith("S0");
    }

    private static Optional<KeyRange> withQuotedColumn(
            Connection connection, String query, KeyRange range, SQLException failure) {
        String column = range.column();
        if (column == null) {
            return Optional.empty();
        }
        try {
            connection.rollback();
            List<String> labels = labels(connection, query);
            List<String> matches = labels.contains(column)
                    ? List.of(column)
                    : labels.stream().filter(column::equalsIgnoreCase).toList();
            return matches.size() == 1
                    ? Optional.of(
                            new KeyRange(Identifiers.of(connection).quoted(matches.get(0)), range.from(), range.to()))
                    : Optional.empty();
        } catch (SQLException e) {
            failure.addSuppressed(e);
            return Optional.empty();
        }
    }

    private static List<String> labels(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(KeyRange.where(query, "1 = 0"))) {
            List<String> labels = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                labels.add(result.getMetaData().getColumnLabel(i));
            }
            return labels;
        }
    }

    /** Some drivers can do nothing else while a result is open, and some close it only when all rows have arrived. */
    void close(boolean isExhausted) throws SQLException {
        canceller.close();
        try (connection) {
            if (!isExhausted && database.has(Trait.KEEPS_SENDING)) {
                connection.abort(Runnable::run);
            } else {
                result.close();
                statement.close();
                connection.rollback(); // Nothing was written; this ends the reading transaction.
            }
        }
    }
}
