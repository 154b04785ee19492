package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.jdbc.ConnectionFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Checks that a MySQL or MariaDB table can roll back the rows of a failed attempt. Stateless. */
final class TableEngine {

    private static final Pattern INSERT = Pattern.compile(
            "(?i)\\s*INSERT\\s+(?:(?:LOW_PRIORITY|HIGH_PRIORITY|DELAYED|IGNORE)\\s+)*(?:INTO\\s+)?((?:`[^`]*`|[\\w$.])+)");

    private TableEngine() {}

    /**
     * Checks the table that a statement inserts into. Other statements, and the tables behind views and triggers, are not checked.
     *
     * @throws EngineException if its storage engine has no transactions
     */
    static void requireTransactions(ConnectionFactory connections, String sql) {
        Matcher insert = INSERT.matcher(sql);
        if (!insert.lookingAt()) {
            return;
        }
        String table = insert.group(1);
        Optional<String> engine;
        try (Connection connection = connections.open()) {
            engine = Database.of(connection).has(Trait.TABLES_WITHOUT_TRANSACTIONS)
                    ? nonTransactionalEngine(connection, table)
                    : Optional.empty();
        } catch (SQLException e) {
            throw JdbcFailures.of("reading the schema of the table " + table, e);
        }
        if (engine.isPresent()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the table " + table + " uses the storage engine " + engine.get()
                            + ", which has no transactions, so a retried task would write its rows twice. Convert it"
                            + " with ALTER TABLE " + table
                            + " ENGINE=InnoDB, or accept duplicates with withoutLedger()");
        }
    }

    private static Optional<String> nonTransactionalEngine(Connection connection, String table) throws SQLException {
        Identifiers.Table stored = Identifiers.of(connection).table(table);
        try (PreparedStatement statement = connection.prepareStatement(
                "SELECT t.ENGINE FROM information_schema.TABLES t JOIN information_schema.ENGINES e"
                        + " ON e.ENGINE = t.ENGINE"
                        + " WHERE t.TABLE_SCHEMA = ? AND t.TABLE_NAME = ? AND e.TRANSACTIONS = 'NO'")) {
            statement.setString(1, stored.owner());
            statement.setString(2, stored.name());
            try (ResultSet result = statement.executeQuery()) {
                return result.next() ? Optional.of(result.getString(1)) : Optional.empty();
            }
        } catch (SQLSyntaxErrorException e) { // Other servers speak the protocol, and may lack these tables.
            LoggerFactory.getLogger(TableEngine.class).debug("The storage engine of {} is unknown", table, e);
            return Optional.empty();
        }
    }
}
