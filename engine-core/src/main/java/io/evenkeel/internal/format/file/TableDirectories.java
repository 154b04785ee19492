package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.LocalPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects inputs inside Delta Lake, Hudi and Iceberg tables, whose files include replaced and deleted rows. It looks for
 * each table's log once. Confined to one {@link InputListing}.
 */
final class TableDirectories {

    static final String DELTA_LOG = "_delta_log";
    private static final String HUDI_LOG = ".hoodie";

    /** The directories that list the valid files of a table. */
    static final List<String> LOGS = List.of(DELTA_LOG, HUDI_LOG);

    private final Set<FilePath> matchedDirectories = new HashSet<>();
    private final Set<FilePath> absentLogs = new HashSet<>();
    private final Set<FilePath> plainDataDirectories = new HashSet<>();

    /** Rejects a directory of a table's data files. Its entries identify the root of a table. */
    void rejectNamed(FilePath directory) throws IOException {
        for (FilePath alias : PathAliases.of(directory)) {
            rejectData(alias, directory);
            if (isPartition(alias)) {
                rejectLog(abovePartitions(alias), HUDI_LOG);
            }
        }
    }

    /** Rejects a match of a pattern among a table's data files. Hudi has no reader, so a pattern may name its files. */
    void rejectMatch(FileStatus match) throws IOException {
        FilePath directory =
                match.isDirectory() ? match.path() : match.path().parent().orElseGet(() -> new LocalPath(Path.of("")));
        if (matchedDirectories.add(directory)) {
            for (FilePath alias : PathAliases.of(directory)) {
                rejectData(alias, alias);
                if (!match.isDirectory()) {
                    rejectLog(Optional.of(alias), DELTA_LOG);
                }
            }
        }
    }

    private void rejectData(FilePath absolute, FilePath input) throws IOException {
        Optional<FilePath> top = abovePartitions(absolute);
        if (top.isPresent() && plainDataDirectories.add(top.get())) {
            IcebergTables.rejectData(top.get(), input);
        }
        for (FilePath table : possibleDeltaTables(absolute)) {
            rejectLog(Optional.of(table), DELTA_LOG);
        }
    }

    /**
     * Returns the ancestors of an absolute path that would own its files if they had a Delta log. Data files may be in
     * any directory below the table that is not hidden, as its log is.
     */
    static List<FilePath> possibleDeltaTables(FilePath absolute) {
        List<FilePath> tables = new ArrayList<>();
        for (Optional<FilePath> below = Optional.of(absolute);
                below.filter(directory -> !isHidden(directory)).isPresent();
                below = below.flatMap(FilePath::parent)) {
            below.flatMap(FilePath::parent).ifPresent(tables::add);
        }
        return tables;
    }

    private static boolean isHidden(FilePath directory) {
        return PathPattern.isHidden(directory.name()) && !isPartition(directory);
    }

    private void rejectLog(Optional<FilePath> table, String log) throws IOException {
        if (table.isPresent()
                && absentLogs.add(table.get().resolve(log))
                && StreamSinkOutputs.hasLog(table.get(), log)) {
            rejectEntry(table.get(), log);
        }
    }

    /** Rejects a directory if the entry with this name is the log of a table. */
    static void rejectEntry(FilePath directory, String name) {
        if (LOGS.contains(name)) {
            boolean isDelta = name.equals(DELTA_LOG);
            String advice = isDelta
                    ? "Read it with DeltaTables.read(…) of the module evenkeel-io-delta"
                    : "Save the table as plain files with a program that reads Apache Hudi, or, if no row was ever"
                            + " replaced, name its files with " + directory + "/*";
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    directory + " is a table of " + (isDelta ? "Delta Lake" : "Apache Hudi")
                            + ", which has files with rows that were replaced or deleted; only its log, in " + name
                            + ", identifies them. " + advice);
        }
    }

    private static boolean isPartition(FilePath directory) {
        return PathColumn.of(directory.name()).isPresent();
    }

    private static Optional<FilePath> abovePartitions(FilePath directory) {
        Optional<FilePath> above = Optional.of(directory);
        while (above.filter(TableDirectories::isPartition).isPresent()) {
            above = above.flatMap(FilePath::parent);
        }
        return above;
    }
}
