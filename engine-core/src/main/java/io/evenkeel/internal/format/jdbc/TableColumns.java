package io.evenkeel.internal.format.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds the columns of a table that is to be written. Stateless. */
final class TableColumns {

    private TableColumns() {}

    /**
     * Returns its columns; none if the account can't see them or the table is missing, which the first row then
     * reports.
     *
     * @param connection in auto-commit mode, so that a query that fails aborts no transaction
     * @param table as written in statements
     */
    static List<SqlColumn> of(Connection connection, String table, Database database) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT * FROM " + table + " WHERE 1 = 0")) {
            ResultSetMetaData described = statement.getMetaData();
            if (described != null) {
                return SqlColumn.of(described, database);
            }
            try (ResultSet result = statement.executeQuery()) {
                return SqlColumn.of(result.getMetaData(), database);
            }
        } catch (SQLException e) {
            return ofCatalog(connection, table, database); // An account that may only insert can't query the table.
        }
    }

    private static List<SqlColumn> ofCatalog(Connection connection, String table, Database database)
            throws SQLException {
        Identifiers.Table stored = Identifiers.of(connection).table(table);
        List<SqlColumn> columns = new ArrayList<>();
        try (ResultSet result = connection.getMetaData().getColumns(null, null, stored.name(), null)) {
            while (result.next()) {
                String owner = Identifiers.ownerOf(result.getString("TABLE_SCHEM"), result.getString("TABLE_CAT"));
                if (stored.equals(new Identifiers.Table(owner, result.getString("TABLE_NAME")))) {
                    columns.add(SqlColumn.ofCatalog(result, database));
                }
            }
        }
        return columns;
    }
}
