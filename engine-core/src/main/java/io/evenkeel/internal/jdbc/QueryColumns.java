package io.evenkeel.internal.jdbc;

import io.evenkeel.jdbc.ConnectionFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Describes the result of a query without running it. Stateless. */
final class QueryColumns {

    private QueryColumns() {}

    /** Returns the columns; empty if the driver cannot tell, or fails, which the job then reports. */
    static Optional<List<SqlColumn>> of(ConnectionFactory connections, String query) {
        try (Connection connection = connections.open();
                PreparedStatement statement = connection.prepareStatement(query)) {
            ResultSetMetaData described = statement.getMetaData();
            return described == null ? Optional.empty() : Optional.of(SqlColumn.of(described, Database.of(connection)));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }
}
