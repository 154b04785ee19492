package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.StorePath;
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
 * Partitions are compared by their parsed values, since programs differ in escapes and notations. Immutable.
 *
 * @param replacesPartitions false for an append
 * @param columns the partition columns, outermost first
 * @param suffix of the format, such as {@code .csv}
 * @param parser normalizes partition values
 */
public record TableUpdate(boolean replacesPartitions, List<String> columns, String suffix, PartitionParser parser) {

    private static final Set<String> FORMATS = Set.of("csv", "json", "parquet", "orc", "avro");
    private static final Set<String> JSON_LINES = Set.of("jsonl", "ndjson");

    /** Copies the list. */
    public TableUpdate {
        columns = List.copyOf(columns);
    }

    /** Creates an update that compares partition values as text. */
    public TableUpdate(boolean replacesPartitions, List<String> columns, String suffix) {
        this(replacesPartitions, columns, suffix, PartitionParser.TEXT);
    }

    /** Rejects a table of another layout or format before the job starts. Lists directories until it finds a data file. */
    void requireCompatible(FilePath table) throws IOException {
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
     * Returns the files that the commit removes; none for an append. Lists only the directories on the way to the new
     * files.
     *
     * @param added the new files, at their final paths
     * @param types those of the job's partition values
     */
    List<FilePath> replacedBy(FilePath table, Collection<FilePath> added, PartitionTypes types) throws IOException {
        Written written = new Written(new HashSet<>(), new HashMap<>(), types);
        for (FilePath file : added) {
            List<PathColumn> directory = directoryOf(file, types);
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
     * The partitions of the new files.
     *
     * @param partitions their values as a reader gets them
     * @param children the directories that they use in each directory; an empty string is in that of null
     * @param types by which the values are normalized
     */
    private record Written(
            Set<List<PathColumn>> partitions, Map<List<PathColumn>, Set<PathColumn>> children, PartitionTypes types) {}

    private List<PathColumn> directoryOf(FilePath file, PartitionTypes types) {
        List<PathColumn> values = new ArrayList<>();
        FilePath directory = file;
        while (values.size() < columns.size()) {
            directory = directory.parent().orElseThrow();
            PathColumn spelled = PathColumn.of(directory.name()).orElseThrow();
            values.add(0, normalized(spelled, types).orElse(spelled));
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
        for (FileStatus entry : entries.stream().filter(InputListing::isData).toList()) {
            PathColumn spelled = PathColumn.of(entry.path().name()).orElseThrow();
            PathColumn value = normalized(spelled, written.types())
                    .orElseThrow(() -> mismatch(
                            entry,
                            "may hold one of the job's values, but is ambiguous as a "
                                    + written.types()
                                            .typeOf(spelled.name())
                                            .classes()
                                            .get(0)
                                            .getSimpleName()
                                    + "; write the column as a string of that format"));
            if (wanted.contains(emptyAsNull(value))) {
                List<PathColumn> below =
                        Stream.concat(values.stream(), Stream.of(value)).toList();
                collect(entry.path(), below, written, replaced);
            }
        }
    }

    /** Returns the column with the normal notation of its value; empty if the value is ambiguous. */
    private Optional<PathColumn> normalized(PathColumn column, PartitionTypes types) {
        String text = column.value();
        return text == null || !replacesPartitions
                ? Optional.of(column)
                : parser.normalize(types.typeOf(column.name()), text)
                        .map(value -> new PathColumn(column.name(), value));
    }

    private static PathColumn emptyAsNull(PathColumn column) {
        return "".equals(column.value()) ? new PathColumn(column.name(), null) : column;
    }

    /** Null and the empty string share a directory. Only this engine's file names distinguish them. */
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
        String format = formatOf(name);
        if (!entry.isDirectory() && !format.isEmpty() && !format.equals(formatOf(suffix))) {
            throw mismatch(entry, "has a different format from the " + suffix + " files of the job");
        }
    }

    /** Returns the format that a file name's extensions show; empty if they show none. */
    private static String formatOf(String name) {
        return Stream.of(name.split("\\.", -1))
                .skip(1)
                .map(extension -> JSON_LINES.contains(extension) ? "json" : extension)
                .filter(FORMATS::contains)
                .reduce((first, last) -> last)
                .orElse("");
    }

    private EngineException mismatch(FileStatus entry, String problem) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                (replacesPartitions ? "cannot overwrite partitions: " : "cannot append: ") + entry.path() + " "
                        + problem);
    }
}
