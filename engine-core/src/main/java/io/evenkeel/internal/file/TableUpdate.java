package io.evenkeel.internal.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.store.FilePath;
import io.evenkeel.internal.store.FileStatus;
import io.evenkeel.internal.store.LocalPath;
import io.evenkeel.internal.store.StorePath;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An append or a dynamic partition overwrite: checks that the new files fit the table, and finds the files that they replace.
 * Partitions are compared by their unescaped values, since programs escape different characters. Immutable.
 *
 * @param replacesPartitions false for an append
 * @param columns the partition columns, outermost first
 * @param suffix of the format, such as {@code .csv}
 */
public record TableUpdate(boolean replacesPartitions, List<String> columns, String suffix) {

    private static final Set<String> FORMATS = Set.of("csv", "json", "parquet", "orc", "avro");

    /** Copies the list. */
    public TableUpdate {
        columns = List.copyOf(columns);
    }

    /** Rejects a table of another layout or format before the job starts. Lists directories until it finds a data file. */
    void requireCompatible(FilePath table) throws IOException {
        IcebergTables.rejectData(table);
        hasDataFile(table, 0);
    }

    private boolean hasDataFile(FilePath directory, int level) throws IOException {
        for (FileStatus entry : checkedEntries(directory, level)) {
            if (InputListing.isData(entry) && (!entry.isDirectory() || hasDataFile(entry.path(), level + 1))) {
                return true;
            }
        }
        return false;
    }

    /**
     * The files that the commit removes; none for an append. Lists only the directories on the way to the new files.
     *
     * @param added the new files, at their final paths
     */
    List<FilePath> replacedBy(FilePath table, Collection<FilePath> added) throws IOException {
        Written written = new Written(new HashSet<>(), new HashMap<>());
        for (FilePath file : added) {
            List<PathColumn> directory = directoryOf(file);
            written.partitions().add(EmptyPartitionValues.restored(directory, file.name()));
            for (int level = 0; level < directory.size(); level++) {
                written.children()
                        .computeIfAbsent(directory.subList(0, level), above -> new HashSet<>())
                        .add(directory.get(level));
            }
        }
        List<FilePath> replaced = new ArrayList<>();
        collect(table, List.of(), written, replaced);
        return replaced;
    }

    /**
     * Where the new files go.
     *
     * @param partitions their values as a reader gets them
     * @param children the directories that they use in each directory; an empty string is in that of null
     */
    private record Written(Set<List<PathColumn>> partitions, Map<List<PathColumn>, Set<PathColumn>> children) {}

    private List<PathColumn> directoryOf(FilePath file) {
        List<PathColumn> values = new ArrayList<>();
        FilePath directory = file;
        while (values.size() < columns.size()) {
            directory = directory.parent().orElseThrow();
            values.add(0, PathColumn.of(directory.name()).orElseThrow());
        }
        return values;
    }

    private void collect(FilePath directory, List<PathColumn> values, Written written, List<FilePath> replaced)
            throws IOException {
        completeCommit(directory, values.size());
        List<FileStatus> entries = checkedEntries(directory, values.size());
        if (values.size() == columns.size()) {
            entries.stream()
                    .filter(entry -> replacesPartitions && isReplaced(entry, values, written))
                    .forEach(entry -> replaced.add(entry.path()));
            return;
        }
        Set<PathColumn> wanted = written.children()
                .getOrDefault(values.stream().map(TableUpdate::emptyAsNull).toList(), Set.of());
        PartitionNotations notations = new PartitionNotations(replacesPartitions ? wanted : Set.of());
        for (FileStatus entry : entries.stream().filter(InputListing::isData).toList()) {
            PathColumn value = PathColumn.of(entry.path().name()).orElseThrow();
            Optional<String> conflict = notations.conflict(value);
            if (conflict.isPresent()) {
                throw mismatch(entry, conflict.get() + "; write the column as a string of that format");
            }
            if (wanted.contains(emptyAsNull(value))) {
                List<PathColumn> below =
                        Stream.concat(values.stream(), Stream.of(value)).toList();
                collect(entry.path(), below, written, replaced);
            }
        }
    }

    private static PathColumn emptyAsNull(PathColumn column) {
        return "".equals(column.value()) ? new PathColumn(column.name(), null) : column;
    }

    /** Null and the empty string share a directory. Only this engine's file names tell them apart. */
    private static boolean isReplaced(FileStatus entry, List<PathColumn> values, Written written) {
        String name = entry.path().name();
        if (entry.isDirectory() || name.equals(OutputDirectory.SUCCESS) || name.startsWith(JobOutput.markOf(""))) {
            return false;
        }
        return !PartNames.isOwn(name) || written.partitions().contains(EmptyPartitionValues.restored(values, name));
    }

    /** A commit to one partition would otherwise be completed later, on top of this one. */
    private static void completeCommit(FilePath directory, int level) throws IOException {
        if (directory instanceof LocalPath local) {
            OutputStaging.requireWhole(local.path());
        } else if (level > 0) {
            new CommitProtocol((StorePath) directory).excludeCommits();
        }
    }

    private List<FileStatus> checkedEntries(FilePath directory, int level) throws IOException {
        List<FileStatus> entries;
        try {
            entries = directory.store().list(directory, name -> !name.equals(OutputDirectory.ATTEMPTS));
        } catch (NoSuchFileException e) {
            return List.of();
        }
        IcebergTables.rejectRoot(directory, entries);
        for (FileStatus entry : entries) {
            if (InputListing.isTableLog(entry.path().name())) {
                throw mismatch(entry, "is the log of a table that only its own writer may change");
            }
        }
        entries.stream().filter(InputListing::isData).forEach(entry -> requireFits(entry, level));
        return entries;
    }

    private void requireFits(FileStatus entry, int level) {
        String name = entry.path().name();
        boolean fits = level == columns.size()
                ? !entry.isDirectory()
                : entry.isDirectory()
                        && PathColumn.of(name).map(PathColumn::name).equals(Optional.of(columns.get(level)));
        if (!fits) {
            throw mismatch(
                    entry,
                    "does not fit "
                            + (columns.isEmpty() ? "an output without partitionBy" : "the partition columns " + columns)
                            + "; name the table's partition columns in partitionBy, in their order");
        }
        String format = Stream.of(name.split("\\.", -1))
                .skip(1)
                .filter(FORMATS::contains)
                .reduce((first, last) -> last)
                .orElse("");
        if (!entry.isDirectory() && !format.isEmpty() && !suffix.endsWith("." + format)) {
            throw mismatch(entry, "has another format than the " + suffix + " files of the job");
        }
    }

    private EngineException mismatch(FileStatus entry, String problem) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                (replacesPartitions ? "cannot overwrite partitions: " : "cannot append: ") + entry.path() + " "
                        + problem);
    }
}
