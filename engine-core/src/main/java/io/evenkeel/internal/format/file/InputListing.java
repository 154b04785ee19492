package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.StreamSinkOutputs.CommittedFile;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that an input names, in order: a file, a directory, a pattern, or a comma-separated list of these. A path
 * that exists is taken literally, whatever characters it has. Confined to one call.
 */
public final class InputListing {

    /** The names of all logs that list the valid files of a table. */
    static final List<String> LOG_NAMES = Stream.concat(TableDirectories.LOGS.stream(), Stream.of(StreamSinkLog.NAME))
            .sorted()
            .toList();

    private final List<FilePiece> files = new ArrayList<>();
    private final StreamSinkOutputs streams = new StreamSinkOutputs();
    private final TableDirectories tables = new TableDirectories();
    private final UnfinishedCommits commits;
    private final StoreListings stores;

    private InputListing(UnfinishedCommits commits) {
        this.commits = commits;
        this.stores = new StoreListings(commits);
    }

    /**
     * Lists an input.
     *
     * @throws EngineException with {@link ErrorCode#INPUT_NOT_FOUND} or {@link ErrorCode#INPUT_UNREADABLE}, naming the
     *     path
     */
    public static List<FilePiece> list(String input) {
        if (input.isBlank()) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "an input needs a path, not an empty string");
        }
        return UnfinishedCommits.listConsistently(input, commits -> list(input, new InputListing(commits)));
    }

    private static List<FilePiece> list(String input, InputListing listing) {
        List<String> elements = input.indexOf(',') < 0 || exists(input) ? List.of(input) : PathPattern.splitList(input);
        for (String element : elements) {
            listing.add(elements.size() > 1 ? element.strip() : element, input);
        }
        return List.copyOf(listing.files);
    }

    private void add(String element, String input) {
        try {
            if (element.isEmpty()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, "an empty path between the commas of '" + input + "'");
            }
            if (!PathPattern.hasWildcards(element) || exists(element)) {
                FilePath path = path(element);
                commits.completeAbove(path);
                FileStatus named =
                        path.store().look(path).orElseThrow(() -> notFound("no such file or directory:", element));
                if (named.isDirectory()) {
                    tables.rejectNamed(path);
                }
                addNamed(named);
                return;
            }
            Collection<FileStatus> matches = PathPattern.matches(element, commits);
            if (matches.isEmpty()) {
                throw notFound("nothing matches", element);
            }
            stores.prefetch(matches);
            for (FileStatus match : matches) {
                if (!isToolFile(match)) {
                    tables.rejectMatch(match);
                    addMatch(match);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + element + "' is not a valid path pattern: " + e.getMessage(), e);
        } catch (IOException e) {
            throw unreadable(element, e);
        }
    }

    /** Listing may remove the output of a dead job; that is not an error, because the user did not name it. */
    private void addMatch(FileStatus match) throws IOException {
        try {
            addNamed(match);
        } catch (NoSuchFileException e) {
            if (match.path().store().look(match.path()).isPresent()) {
                throw e;
            }
        }
    }

    private void addNamed(FileStatus named) throws IOException {
        if (named.isDirectory()) {
            int first = files.size();
            Optional<List<CommittedFile>> committed = streams.filesOfPartition(named.path());
            if (committed.isPresent()) {
                addCommitted(committed.get(), List.of());
            } else {
                addDirectory(named.path(), List.of());
            }
            requireSameColumns(files.subList(first, files.size()));
        } else {
            addFile(named, List.of());
        }
    }

    /**
     * Adds the files of a directory; there may be none if a job had nothing to write. It descends into partition
     * directories.
     *
     * @param above the partition columns of its ancestors
     */
    private void addDirectory(FilePath directory, List<PathColumn> above) throws IOException {
        List<FileStatus> entries = wholeEntries(directory);
        entries.forEach(
                entry -> TableDirectories.rejectEntry(directory, entry.path().name()));
        IcebergTables.rejectRoot(directory, entries);
        if (entries.stream().anyMatch(entry -> entry.path().name().equals(StreamSinkLog.NAME))) {
            addCommitted(streams.filesOf(directory), above);
            return;
        }
        boolean isOutput = !above.isEmpty()
                || entries.stream().anyMatch(entry -> isMark(entry.path().name()));
        Optional<FileStatus> success =
                entries.stream().filter(entry -> isMark(entry.path().name())).findFirst();
        entries = entries.stream().filter(InputListing::isData).toList();
        if (entries.isEmpty() && !isOutput) {
            throw notFound("no files in the directory", directory.toString());
        }
        FilePath file = null;
        FilePath column = null;
        for (FileStatus entry : entries) {
            if (!entry.isDirectory()) {
                file = entry.path();
                addFile(entry, above);
            } else {
                PathColumn found = column(entry.path(), directory, above, column);
                column = entry.path();
                addPartition(
                        column, Stream.concat(above.stream(), Stream.of(found)).toList());
            }
            if (file != null && column != null) {
                throw differing(file, column);
            }
        }
        boolean isPaged = directory instanceof StorePath && success.isPresent();
        if ((column != null || isPaged) && above.isEmpty()) {
            requireNoCommitSince(success, directory);
        }
    }

    private void addCommitted(List<CommittedFile> committed, List<PathColumn> above) {
        for (CommittedFile file : committed) {
            addFile(
                    file.file(),
                    Stream.concat(above.stream(), file.columns().stream()).toList());
        }
    }

    /** Recovery removes a partition directory that a crashed job has created and not committed. */
    private void addPartition(FilePath directory, List<PathColumn> columns) throws IOException {
        try {
            addDirectory(directory, columns);
        } catch (NoSuchFileException e) {
            if (directory.store().look(directory).isPresent()) {
                throw e;
            }
        }
    }

    /** Partitions and pages are listed one by one, so a commit in between would show in only some. Every commit renews {@code _SUCCESS}. */
    private void requireNoCommitSince(Optional<FileStatus> success, FilePath table) throws IOException {
        if (success.isEmpty() && table instanceof StorePath remote) {
            commits.complete(remote);
        } else if (success.isEmpty()) {
            new UnfinishedCommits().completeAt(table);
        }
        Optional<FileStatus> now = table.store().look(table.resolve(OutputDirectory.SUCCESS));
        if (!now.map(FileStatus::modifiedMicros).equals(success.map(FileStatus::modifiedMicros))) {
            commits.noteCommit();
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE, "another job changed " + table + " while it was listed; read it again");
        }
    }

    /** Returns whether an entry of a directory is part of an input, unlike markers, checksums and unfinished copies. */
    static boolean isData(FileStatus entry) {
        String name = entry.path().name();
        return (!PathPattern.isHidden(name) || (isHiddenColumn(name) && entry.isDirectory())) && !isToolFile(entry);
    }

    /** Returns whether a name is that of a log that lists the valid files of its table. */
    static boolean isTableLog(String name) {
        return LOG_NAMES.contains(name);
    }

    /**
     * Returns whether an entry is a file that Hadoop's shell is still copying, or the marker that Amazon EMR puts next
     * to each directory. In a partition directory such a suffix is part of the value.
     */
    private static boolean isToolFile(FileStatus entry) {
        String name = entry.path().name();
        return (name.endsWith("._COPYING_") || name.endsWith("_$folder$"))
                && !(entry.isDirectory() && PathColumn.of(name).isPresent());
    }

    private static boolean isMark(String name) {
        return name.equals(OutputDirectory.SUCCESS);
    }

    private static boolean isHiddenColumn(String name) {
        return name.startsWith("_") && name.indexOf('=') > 0;
    }

    /** Returns a directory's entries, after any commit that had started to replace it is complete. */
    private List<FileStatus> wholeEntries(FilePath directory) throws IOException {
        if (directory instanceof LocalPath) {
            commits.completeAt(directory);
            return entries(directory);
        }
        return stores.entries((StorePath) directory);
    }

    private static List<FileStatus> entries(FilePath directory) throws IOException {
        return directory
                .store()
                .list(
                        directory,
                        name -> !PathPattern.isHidden(name)
                                || isMark(name)
                                || isHiddenColumn(name)
                                || isTableLog(name));
    }

    /** Sibling directories may contain different partition columns. */
    private static void requireSameColumns(List<FilePiece> files) {
        for (FilePiece file : files) {
            if (!names(file).equals(names(files.get(0)))) {
                throw differing(files.get(0).path(), file.path());
            }
        }
    }

    private static List<String> names(FilePiece file) {
        return file.file().columns().stream().map(PathColumn::name).toList();
    }

    /** Returns the partition column that a subdirectory's name encodes. */
    private static PathColumn column(
            FilePath entry, FilePath directory, List<PathColumn> above, @Nullable FilePath before) {
        PathColumn column = PathColumn.of(entry.name())
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        entry + " is a directory inside the input " + directory
                                + "; only partition directories are searched, such as dt=2026-12-01; name its files with "
                                + directory + "/*/*"));
        boolean isOther = before != null
                && PathColumn.of(before.name())
                        .filter(other -> !other.name().equals(column.name()))
                        .isPresent();
        if (isOther) {
            throw differing(Objects.requireNonNull(before), entry);
        }
        if (above.stream().anyMatch(other -> other.name().equals(column.name()))) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE, entry + " has the column '" + column.name() + "' twice in its path");
        }
        return column;
    }

    private static EngineException differing(FilePath one, FilePath other) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "the files of a directory must all have the same partition columns: " + one + " and " + other
                        + " differ; read them as separate inputs");
    }

    private void addFile(FileStatus entry, List<PathColumn> columns) {
        FileStatus file = entry.kind() == FileStatus.Kind.OTHER ? lookAgain(entry.path()) : entry;
        if (file.kind() != FileStatus.Kind.FILE) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file.path()
                            + " is neither a file nor a directory; input is read more than once, so write it to a"
                            + " file");
        }
        if (file.path() instanceof LocalPath local && !Files.isReadable(local.path())) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file.path() + " can't be read: "
                            + (Files.exists(local.path()) ? "permission denied" : "no such file or directory"));
        }
        files.add(InputFile.of(
                        StoredFile.of(file),
                        EmptyPartitionValues.restored(columns, entry.path().name()))
                .whole());
    }

    /** Reports why an entry is neither a file nor a directory, such as a dangling link. */
    private static FileStatus lookAgain(FilePath path) {
        try {
            return path.store().look(path).orElseThrow(() -> notFound("no such file or directory:", path.toString()));
        } catch (IOException e) {
            throw unreadable(path.toString(), e);
        }
    }

    private static boolean exists(String text) {
        try {
            FilePath path = path(text);
            return path.store().look(path).isPresent();
        } catch (IOException | EngineException e) {
            return false;
        }
    }

    private static FilePath path(String text) {
        try {
            return FilePath.of(text);
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + text + "' is not a valid path: " + e.getMessage(), e);
        }
    }

    private static EngineException notFound(String what, String path) {
        String from = FilePath.isOfAnotherStore(path)
                ? ""
                : " (working directory " + Path.of("").toAbsolutePath() + ")";
        return new EngineException(ErrorCode.INPUT_NOT_FOUND, what + " " + path + from);
    }

    private static EngineException unreadable(String path, IOException cause) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE, path + " can't be read: " + FileFailures.reason(cause), cause);
    }
}
