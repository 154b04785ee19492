package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.jdbc.ConnectionFactory;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * The table of a {@link CommitLedger} in a database: found, or created by the first program that needs it. Immutable.
 *
 * @param name as written in statements
 */
record LedgerTable(String name) {

    private static final int MOST_TRIES = 10;

    /**
     * Returns the portable SQL statement that creates it.
     *
     * @param place the name, with a schema where that matters
     */
    private static String definition(String place, Database database) {
        return "CREATE TABLE " + place + " (run VARCHAR(36) NOT NULL, part INTEGER NOT NULL, PRIMARY KEY (run, part))"
                + (database.has(Trait.TABLES_WITHOUT_TRANSACTIONS) ? " ENGINE=InnoDB" : "");
    }

    /**
     * Ensures that the table exists. Concurrent creation fails differently in each database, so after a failure it
     * checks whether another program has created the table.
     *
     * @throws EngineException if it is missing and can't be created
     */
    void prepare(ConnectionFactory connections) {
        for (int tries = 1; ; tries++) {
            try (Connection connection = connections.open()) {
                connection.setAutoCommit(true);
                Optional<SQLException> unreadable = read(connection);
                if (unreadable.isEmpty()) {
                    return;
                }
                // DuckDB's driver closes a statement that fails, so each has its own.
                try (Statement statement = connection.createStatement()) {
                    statement.executeUpdate(definition(name, Database.of(connection)));
                    return;
                } catch (SQLException e) {
                    if (tries == MOST_TRIES) {
                        throw missing(connection, unreadable.get(), e);
                    }
                }
            } catch (SQLException e) {
                throw JdbcFailures.of("looking up the table " + name, e);
            }
        }
    }

    /** Runs a query for no rows, and returns its failure, if any. */
    private Optional<SQLException> read(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement
                    .executeQuery("SELECT run, part FROM " + name + " WHERE 1 = 0")
                    .close();
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(e);
        }
    }

    private EngineException missing(Connection connection, SQLException unreadable, SQLException refusal)
            throws SQLException {
        refusal.addSuppressed(unreadable);
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "the table " + name + ", which prevents a partition from being written twice, can't be read: "
                        + JdbcFailures.reason(unreadable) + "; and can't be created: " + JdbcFailures.reason(refusal)
                        + ". If it is missing, an administrator runs, once:\n    "
                        + definition(placed(connection), Database.of(connection))
                        + "\nThe account " + connection.getMetaData().getUserName()
                        + " needs SELECT, INSERT and DELETE on it. Or write withoutLedger(): a partition is then written"
                        + " twice if the connection is lost while it commits, and a program that is started again writes"
                        + " everything again",
                refusal);
    }

    /** Returns the name qualified with the account's schema: an administrator may have another default schema. */
    private String placed(Connection connection) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        String schema = metadata.supportsSchemasInTableDefinitions() ? connection.getSchema() : connection.getCatalog();
        return schema == null || schema.isEmpty() || name.contains(".")
                ? name
                : Identifiers.of(connection).inStatements(schema) + '.' + name;
    }
}
