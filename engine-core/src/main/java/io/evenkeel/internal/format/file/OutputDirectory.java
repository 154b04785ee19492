package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An output on the local disk. Files appear when all are written. The files that they replace are unchanged until then,
 * and are restored if the commit fails. An existing directory is retained, with its permissions; it may be a mount
 * point.
 *
 * <p>Confined to the driver's thread that runs the job. Ends exactly once, with {@link #commit} or {@link #abort}.
 */
public final class OutputDirectory implements JobOutput {

    /** The subdirectory in which attempts write. */
    public static final String ATTEMPTS = "_temporary";

    /** The name of the empty file that marks an output as complete. */
    public static final String SUCCESS = "_SUCCESS";

    private final Path output;
    private final OutputStaging staging;

    /** The directories that were created for it, outermost first. */
    private final List<Path> created;

    /** Null if the output is the whole directory. */
    private final @Nullable TableUpdate update;

    private OutputDirectory(Path output, OutputStaging staging, List<Path> created, @Nullable TableUpdate update) {
        this.update = update;
        this.output = output;
        this.staging = staging;
        this.created = List.copyOf(created);
    }

    /**
     * Prepares the directory for writing.
     *
     * @param path where the output goes; parent directories are created
     * @param overwrite whether an existing directory is replaced
     * @param inputs files that the job reads
     * @throws EngineException {@code OUTPUT_EXISTS}, {@code OUTPUT_NOT_WRITABLE}, or {@code INVALID_ARGUMENT} if the
     *     job reads what it would replace
     */
    public static OutputDirectory prepare(String path, boolean overwrite, Collection<Path> inputs) {
        return prepare(path, overwrite, inputs, OutputStaging.Renaming.ORDINARY);
    }

    /** Prepares the directory with a custom rename operation. */
    static OutputDirectory prepare(
            String path, boolean overwrite, Collection<Path> inputs, OutputStaging.Renaming renaming) {
        return prepare(path, overwrite, inputs, null, renaming);
    }

    /** Prepares an append or a dynamic partition overwrite. */
    static OutputDirectory prepare(String path, TableUpdate update, OutputStaging.Renaming renaming) {
        return prepare(path, false, List.of(), update, renaming);
    }

    private static OutputDirectory prepare(
            String path,
            boolean overwrite,
            Collection<Path> inputs,
            @Nullable TableUpdate update,
            OutputStaging.Renaming renaming) {
        Path output = OutputPlace.resolve(path);
        List<Path> created = new ArrayList<>();
        try {
            EnclosingTables.rejectOutput(new LocalPath(output));
            new UnfinishedCommits().completeAbove(new LocalPath(output));
            OutputStaging.settle(output);
            boolean isThere = Files.isDirectory(output);
            if (isThere && update != null) {
                update.requireCompatible(new LocalPath(output));
            } else if (isThere && !overwrite) {
                throw alreadyExists(output);
            } else if (isThere) {
                OutputPlace.requireReplaceable(output, inputs);
            } else {
                createWithParents(output, created);
            }
            OutputStaging staging = OutputStaging.create(output, !isThere, renaming);
            Files.createDirectory(staging.files().resolve(ATTEMPTS));
            return new OutputDirectory(output, staging, created, update);
        } catch (IOException e) {
            EngineException failure = notWritable(output, e);
            removeCreated(created, failure);
            throw failure;
        }
    }

    private static void createWithParents(Path directory, List<Path> created) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            createWithParents(parent, created);
        }
        Files.createDirectory(directory);
        created.add(directory);
    }

    /** Returns the error for an output directory, local or in a store, that a job may not replace. */
    static EngineException alreadyExists(Object output) {
        return new EngineException(
                ErrorCode.OUTPUT_EXISTS,
                "the output directory " + output + " exists; remove it, choose another, or overwrite it");
    }

    private static EngineException notWritable(Path output, IOException cause) {
        if (cause instanceof FileAlreadyExistsException there) {
            return new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    "the output " + output + " can't be created: " + there.getFile() + " exists"
                            + (Files.isDirectory(Path.of(there.getFile())) ? "" : " and is not a directory"),
                    cause);
        }
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "the output directory " + output + " can't be created: " + FileFailures.reason(cause),
                cause);
    }

    /** Returns the directory in which tasks write. */
    public Path workingPath() {
        return staging.files();
    }

    /** Returns the final location of the output. */
    public Path path() {
        return output;
    }

    @Override
    public FilePath location() {
        return new LocalPath(output);
    }

    @Override
    public OutputTarget target(OutputFiles files) {
        return new LocalTarget(workingPath().toUri(), files);
    }

    /** Commits after checking that each partition's file is as its task left it. */
    @Override
    public void commitWithMarks(Collection<WrittenPart> parts, int partitions, List<String> marks) {
        try {
            WrittenPart.requireAll(parts, partitions, location());
            for (WrittenPart part : parts) {
                for (PendingFile pending : part.pending()) {
                    LocalTarget.accept(workingPath(), part.fileName(), pending);
                }
            }
            staging.discardAttempts();
            requireComplete(parts);
            for (WrittenPart part : parts) {
                spread(workingPath().resolve(part.fileName()));
            }
            for (String mark : marks) {
                Files.createFile(workingPath().resolve(mark));
            }
            Files.createFile(workingPath().resolve(SUCCESS));
            new UnfinishedCommits().completeAbove(location()); // a job for the whole table may have died meanwhile
            if (update == null) {
                staging.publish();
            } else {
                publish(update, PartitionTypes.of(parts));
            }
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "the output " + output + " can't be completed: " + FileFailures.reason(e),
                    e);
        }
        try {
            staging.remove();
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "the new output is in " + output + ", but what it replaced could not be removed: remove "
                            + output.resolve(ATTEMPTS),
                    e);
        }
    }

    private void publish(TableUpdate changes, PartitionTypes types) throws IOException {
        String mark = PartNames.uniqueMark();
        List<RenameJournal.Move> added = new ArrayList<>();
        List<FilePath> dataFiles = new ArrayList<>();
        for (Path file : filesIn(workingPath())) {
            String name = String.valueOf(file.getFileName());
            Path target = output.resolve(workingPath().relativize(file));
            if (PartNames.isOwn(name)) {
                target = target.resolveSibling(PartNames.marked(name, mark));
                dataFiles.add(new LocalPath(target));
            }
            if (!name.equals(SUCCESS)) {
                added.add(new RenameJournal.Move(file, target));
            }
        }
        List<Path> replaced = changes.replacedBy(location(), dataFiles, types).stream()
                .map(file -> ((LocalPath) file).path())
                .toList();
        staging.publish(added, replaced);
    }

    /** As {@link JobOutput#hasRun} specifies. */
    static boolean hasRun(Path output, String run) throws IOException {
        OutputStaging.settle(output);
        OutputStaging.requireUnused(output);
        return Files.exists(output.resolve(JobOutput.markOf(run)));
    }

    private void requireComplete(Collection<WrittenPart> parts) throws IOException {
        for (WrittenPart part : parts) {
            Path file = workingPath().resolve(part.fileName());
            if (bytesOf(file) != part.bytes()) {
                throw new EngineException(
                        ErrorCode.CORRUPT_DATA,
                        file + " is not the file of " + part.bytes() + " bytes that its task published");
            }
        }
    }

    /** Returns the size of a file, or of all files in a directory; -1 if there is neither. */
    static long bytesOf(Path part) throws IOException {
        long bytes = Files.exists(part) ? 0 : -1;
        for (Path file : filesIn(part)) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    private static List<Path> filesIn(Path part) throws IOException {
        if (!Files.exists(part)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(part)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Moves the files of a task that has written several to where they belong. */
    private void spread(Path part) throws IOException {
        if (!Files.isDirectory(part)) {
            return;
        }
        for (Path file : filesIn(part)) {
            Path place = workingPath().resolve(part.relativize(file));
            Files.createDirectories(Objects.requireNonNull(place.getParent()));
            Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
        }
        FileTree.delete(part);
    }

    @Override
    public void abort(Throwable cause) {
        staging.remove(cause);
        removeCreated(created, cause);
    }

    private static void removeCreated(List<Path> created, Throwable cause) {
        for (int i = created.size() - 1; i >= 0; i--) {
            try {
                Files.deleteIfExists(created.get(i));
            } catch (DirectoryNotEmptyException e) {
                return; // Another process uses it by now.
            } catch (IOException e) {
                cause.addSuppressed(e);
                return;
            }
        }
    }
}
