package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.jdbc.ConnectionFactory;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A run that resumes where it was interrupted, and is not repeated once it is finished. Its notes stay in the ledger,
 * where a restarted program finds them. Confined to the driver's thread that runs the job.
 */
final class NamedRun {

    /** With a hyphen and half a hash it makes the 36 characters that the ledger has room for. */
    private static final int SHOWN_CHARACTERS = 19;

    private final String id;
    private final ConnectionFactory connections;
    private final CommitLedger ledger;
    private final int statement;
    private final int table;
    private final int schema;
    private boolean isOurs;

    private NamedRun(
            String id, ConnectionFactory connections, CommitLedger ledger, int statement, int table, int schema) {
        this.id = id;
        this.connections = connections;
        this.ledger = ledger;
        this.statement = statement;
        this.table = table;
        this.schema = schema;
    }

    /**
     * Finds a run in the ledger, or where it will be. Its key has the table's name in lower case, as in all releases. If a table whose
     * name differs only in case has taken that key, the run uses a second one with the exact name.
     *
     * @param id the user's name of it
     * @param target the table that it inserts into, as statements name it; empty for another statement
     * @param sql the statement that writes
     */
    static NamedRun find(String id, String target, String sql, ConnectionFactory connections, String ledgerTable)
            throws SQLException {
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true);
            Identifiers names = Identifiers.of(connection);
            String identity = names.identity(target);
            CommitLedger usual = new CommitLedger(ledgerTable, key(id, target.toLowerCase(Locale.ROOT)));
            CommitLedger exact = new CommitLedger(ledgerTable, key(id, "\n" + identity));
            boolean needsExact =
                    !exact.parts(connection).isEmpty() || isOfOtherTable(usual.parts(connection), identity.hashCode());
            return new NamedRun(
                    id,
                    connections,
                    needsExact ? exact : usual,
                    sql.hashCode(),
                    identity.hashCode(),
                    schemaOf(target, names).hashCode());
        }
    }

    /**
     * Returns the schema that qualifies the table, or else the connection's. Empty if the driver does not report it.
     */
    private static String schemaOf(String target, Identifiers names) throws SQLException {
        try {
            return names.table(target).owner().toLowerCase(Locale.ROOT);
        } catch (SQLFeatureNotSupportedException | AbstractMethodError e) {
            return "";
        }
    }

    private static boolean isOfOtherTable(List<Integer> parts, int table) {
        return RunNote.TABLE
                .find(parts)
                .filter(noted -> noted != RunNote.kept(table))
                .isPresent();
    }

    /**
     * Returns a key whose prefix is readable, and whose hash suffix keeps it distinct in case-insensitive databases.
     */
    private static String key(String id, String target) {
        String shown = id.replaceAll("[^A-Za-z0-9._-]", "_");
        byte[] hash;
        try {
            hash = MessageDigest.getInstance("SHA-256").digest((id + '\n' + target).getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
        return shown.substring(0, Math.min(SHOWN_CHARACTERS, shown.length()))
                + '-'
                + HexFormat.of().formatHex(hash, 0, 8);
    }

    CommitLedger ledger() {
        return ledger;
    }

    /**
     * Returns whether all its partitions are written.
     *
     * @throws EngineException if they were written by another statement
     */
    boolean isFinished() throws SQLException {
        List<Integer> parts = parts();
        Optional<Integer> by = RunNote.STATEMENT.find(parts);
        if (by.isPresent() && by.get() != RunNote.kept(statement)) {
            throw refused("was written with another statement; give each statement its own run id");
        }
        long written = parts.stream().filter(part -> part >= 0).count();
        return RunNote.PARTITIONS.find(parts).filter(all -> written >= all).isPresent();
    }

    /** Returns whether a partition was written without a {@link PartitionChecksum}, as by earlier releases. */
    boolean lacksChecksums() throws SQLException {
        List<Integer> parts = parts();
        return RunNote.ROWS.findAll(parts).count()
                < parts.stream().filter(part -> part >= 0).count();
    }

    /** Returns whether the ledger records how the input was split, which it does not in earlier releases. */
    boolean hasSplits() throws SQLException {
        return RunNote.SPLITS.find(parts()).isPresent();
    }

    /**
     * Returns the partitions that are not written yet.
     *
     * @param plan a hash of how the rows are computed, and from what
     * @param splits a hash of where the partitions of the sources begin and end, then other forms that an earlier start
     *     may have stored
     * @param changing the operation that yields different rows when recomputed, if any
     * @throws EngineException if an earlier start has written partitions that are inconsistent with these
     */
    List<Integer> begin(int partitions, int plan, List<Integer> splits, Optional<String> changing) throws SQLException {
        List<Integer> parts = parts();
        if (RunNote.BEGUN.find(parts).isEmpty()) {
            if (note(partitions, plan, splits.get(0))) {
                isOurs = true;
                return IntStream.range(0, partitions).boxed().toList();
            }
            parts = parts(); // Another program was faster.
        }
        int before = RunNote.PARTITIONS.find(parts).orElse(0);
        Set<Integer> written = new HashSet<>(parts);
        written.removeIf(part -> part < 0);
        String state = "was interrupted with " + written.size() + " of " + before + " partitions written, ";
        if (before != RunNote.kept(partitions)) {
            throw refused(state + "and there are " + partitions + " now: some rows would be missing");
        }
        if (changing.isPresent()) {
            throw refused(state + "and its rows may differ when they are recomputed, because of " + changing.get());
        }
        if (!RunNote.PLAN.find(parts).equals(Optional.of(RunNote.kept(plan)))) {
            throw refused(state + "and its rows now come from another plan or from other input");
        }
        if (RunNote.SPLITS
                .find(parts)
                .filter(noted -> splits.stream().noneMatch(hash -> noted == RunNote.kept(hash)))
                .isPresent()) {
            throw refused(state
                    + "and its input is split differently now, or was saved again. To resume it, restore the number of cores"
                    + " or partitions, the condition of a reader's where(), a table's version and columns and,"
                    + " for Kafka, the offsets");
        }
        return IntStream.range(0, partitions)
                .filter(part -> !written.contains(part))
                .boxed()
                .toList();
    }

    /** Forgets a run that was begun here and failed before it wrote anything. */
    void forgetIfUnwritten() throws SQLException {
        if (isOurs && parts().stream().allMatch(part -> part < 0)) {
            try (Connection connection = connections.open()) {
                connection.setAutoCommit(true);
                ledger.forget(connection);
            }
        }
    }

    private List<Integer> parts() throws SQLException {
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true);
            List<Integer> parts = ledger.parts(connection);
            if (isOfOtherTable(parts, table)) {
                throw new EngineException(
                        ErrorCode.OUTPUT_NOT_WRITABLE,
                        "the run '" + id + "' has just been started for a table whose name differs only in case;"
                                + " start this program again");
            }
            // A search path may lead from either schema to the same table, so the run can be neither skipped nor
            // repeated.
            if (RunNote.SCHEMA.findAll(parts).anyMatch(noted -> noted != RunNote.kept(schema))) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the run '" + id + "' was started in another schema or database that shares the ledger "
                                + ledger.table() + "; give each schema its own run id or ledger");
            }
            return parts;
        }
    }

    /** Returns whether the notes could be written, which only one program can. */
    private boolean note(int partitions, int plan, int splits) throws SQLException {
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(false);
            try {
                ledger.add(connection, RunNote.BEGUN.with(0));
                ledger.add(connection, RunNote.PARTITIONS.with(partitions));
                ledger.add(connection, RunNote.PLAN.with(plan));
                ledger.add(connection, RunNote.SPLITS.with(splits));
                ledger.add(connection, RunNote.STATEMENT.with(statement));
                ledger.add(connection, RunNote.TABLE.with(table));
                ledger.add(connection, RunNote.SCHEMA.with(schema));
                connection.commit();
                return true;
            } catch (SQLException e) {
                connection.rollback();
                if (RunNote.BEGUN.find(parts()).isEmpty()) {
                    throw e;
                }
                return false;
            }
        }
    }

    private EngineException refused(String reason) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT, "the run '" + id + "' " + reason + ". " + ledger.resetAdvice());
    }
}
