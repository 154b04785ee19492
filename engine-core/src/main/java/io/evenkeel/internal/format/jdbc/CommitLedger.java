package io.evenkeel.internal.format.jdbc;

import java.io.Serializable;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table that records which partitions of a run are written. Its row is written in the transaction of the partition's
 * rows, so that a retry can determine whether an attempt with an unknown outcome has committed. Immutable.
 *
 * @param table its name
 * @param run names the run, among all that write to the database; at most 36 characters
 * @param claim if present, a note that the driver has written and that the task's transaction must delete. A run that
 *     reads since the last run is forgotten once its position has advanced. Another program may still be writing the
 *     same run then, and the missing claim stops it.
 */
record CommitLedger(String table, String run, @Nullable Integer claim) implements Serializable {

    CommitLedger(String table, String run) {
        this(table, run, null);
    }

    CommitLedger withNewClaim() {
        return new CommitLedger(table, run, RunNote.CLAIM.with(new SecureRandom().nextInt()));
    }

    /** Deletes the claim, and returns false if it was gone. */
    boolean releaseClaim(Connection connection) throws SQLException {
        if (claim == null) {
            return true;
        }
        try (PreparedStatement statement =
                connection.prepareStatement("DELETE FROM " + table + " WHERE run = ? AND part = ?")) {
            statement.setString(1, run);
            statement.setInt(2, claim);
            return statement.executeUpdate() > 0;
        }
    }

    boolean holds(Connection connection, int partition) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT part FROM " + table + " WHERE run = ? AND part = ?")) {
            statement.setString(1, run);
            statement.setInt(2, partition);
            try (ResultSet result = statement.executeQuery()) {
                return result.next();
            }
        }
    }

    void add(Connection connection, int partition) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("INSERT INTO " + table + " (run, part) VALUES (?, ?)")) {
            statement.setString(1, run);
            statement.setInt(2, partition);
            statement.executeUpdate();
        }
    }

    /** Returns all entries of the run: partitions, and {@link RunNote}s as negative numbers. */
    List<Integer> parts(Connection connection) throws SQLException {
        List<Integer> parts = new ArrayList<>();
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT part FROM " + table + " WHERE run = ?")) {
            statement.setString(1, run);
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    parts.add(result.getInt(1));
                }
            }
        }
        return parts;
    }

    /** Returns the end of a message that tells the user how to start the run over. */
    String resetAdvice() {
        return "To write it again, delete its rows from the database, then run: DELETE FROM " + table + " WHERE run = '"
                + run + "'";
    }

    /** Deletes the run's entries, once it can have no further attempt. */
    void forget(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("DELETE FROM " + table + " WHERE run = ?")) {
            statement.setString(1, run);
            statement.executeUpdate();
        }
    }
}
