package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/**
 * Determines whether a session reads {@code TIMESTAMP} columns of MySQL. The engine converts such values itself, so a
 * driver would shift them if a binder wrote them back. All queries of the session count, because values also reach a
 * binder through checkpoints and collected rows. Thread-safe.
 */
public final class TimestampReads {

    /** A query is described only when a binder needs the answer, or when more than this number are waiting. */
    private static final int MAX_WAITING = 1_000;

    private final Queue<JdbcSource<?>> waiting = new ArrayDeque<>();
    private boolean isFound;
    private boolean hasDroppedUnknown;

    /** Whether such a column is read. It is unknown if the database of a query cannot be reached. */
    enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    /** Registers a query of the session. */
    public synchronized void add(JdbcSource<?> source) {
        if (!isFound) {
            waiting.add(source);
            if (waiting.size() > MAX_WAITING && !examine(waiting.remove())) {
                hasDroppedUnknown = true;
            }
        }
    }

    /** Returns whether it is known without asking a database that no query reads such a column. */
    synchronized boolean isEmpty() {
        return !isFound && !hasDroppedUnknown && waiting.isEmpty();
    }

    /** Returns whether any query so far reads such a column. The next call tries unreachable databases again. */
    synchronized Answer exist() {
        waiting.removeIf(source -> isFound || examine(source));
        if (isFound) {
            waiting.clear();
            return Answer.YES;
        }
        return isEmpty() ? Answer.NO : Answer.UNKNOWN;
    }

    /** Returns false if the query's database cannot be reached. */
    private boolean examine(JdbcSource<?> source) {
        try (Connection connection = source.connections().open()) {
            Database database = Database.of(connection);
            isFound |= database.has(Trait.TIMESTAMP_IS_MOMENT) && readsTimestamp(source, connection, database);
            return true;
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    /** A query that cannot be described is assumed to: its table may be gone, and a procedure is described without columns. */
    private static boolean readsTimestamp(JdbcSource<?> source, Connection connection, Database database) {
        try {
            List<SqlColumn> columns = columns(connection, source.query(), database);
            return columns.isEmpty()
                    || readColumns(source, columns).stream().anyMatch(column -> column.kind() == ColumnKind.MOMENT);
        } catch (SQLException | RuntimeException e) {
            return true;
        }
    }

    private static List<SqlColumn> readColumns(JdbcSource<?> source, List<SqlColumn> columns) {
        return source.maker() instanceof ResultSetMapper.OfRecords<?> records
                ? Arrays.stream(SqlColumn.find(records.type(), columns, "the query returns"))
                        .mapToObj(columns::get)
                        .toList()
                : columns;
    }

    private static List<SqlColumn> columns(Connection connection, String query, Database database) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet empty = statement.executeQuery(KeyRange.where(query, "1 = 0"))) {
            return SqlColumn.of(empty.getMetaData(), database);
        } catch (SQLException e) { // A subquery may not have duplicate labels. MySQL's driver runs the query here.
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                ResultSetMetaData described = statement.getMetaData();
                if (described == null) {
                    throw e;
                }
                return SqlColumn.of(described, database);
            }
        }
    }
}
