package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.LibraryCalls;
import io.evenkeel.internal.parquet.TableStorage;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.iceberg.MetadataTableType;

/**
 * The location of an existing or new table. Immutable.
 *
 * @param versionOf the table of which Spark would take the name for a branch, tag, snapshot or metadata table
 */
record TableAddress(String name, Supplier<TableHome> connection, Optional<TableAddress> versionOf) {

    private static final String VERSION = "(?:(?:branch|tag)_[^/.]+|(?:snapshot_id|at_timestamp)_\\d+)";

    static TableAddress ofLocation(String path) {
        String location = TableStorage.locate(path);
        return new TableAddress(
                location,
                () -> new DirectoryHome(location, Map.of()),
                withoutVersion(location, '#').map(TableAddress::ofLocation));
    }

    /** Returns the table in a name of Spark such as {@code sales.orders.branch_audit}. */
    static Optional<String> withoutVersion(String name, char separator) {
        int end = name.lastIndexOf(separator);
        String suffix = name.substring(end + 1);
        return end > 0 && (suffix.matches(VERSION) || MetadataTableType.from(suffix) != null)
                ? Optional.of(name.substring(0, end))
                : Optional.empty();
    }

    /** Rejects creating a table in place of the branch or metadata table that a user of Spark means. */
    void requireNoVersion() {
        versionOf.filter(TableAddress::exists).ifPresent(table -> {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    name + " names a branch, tag, snapshot or metadata table of the " + table.title()
                            + "; only the main branch can be written");
        });
    }

    private boolean exists() {
        try (TableHome home = connection.get()) {
            return home.load().isPresent();
        }
    }

    String title() {
        return "Iceberg table " + name;
    }

    <T> T translated(ErrorCode code, LibraryCalls<T> calls) {
        return LibraryCalls.translated(title(), code, calls);
    }
}
