package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Compression;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.ParallelCalls;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The output of a job, a directory, from before the job to its end. Each partition is a file {@code part-NNNNN}, with
 * the extension of its format; {@code _SUCCESS} comes last and marks the output as complete.
 *
 * <p>Confined to the driver's thread that runs the job. Ends exactly once, with {@link #commit} or {@link #abort}.
 */
public sealed interface JobOutput permits OutputDirectory, StoreOutput {

    /**
     * Prepares a directory for writing.
     *
     * @param path where the output goes, on the local disk or in another store
     * @param overwrite whether an existing directory is replaced
     * @param inputs files that the job reads
     * @throws EngineException {@code OUTPUT_EXISTS}, {@code OUTPUT_NOT_WRITABLE}, or {@code INVALID_ARGUMENT} if the
     *     job reads what it would replace
     */
    static JobOutput prepare(String path, boolean overwrite, Collection<StoredFile> inputs) {
        List<FilePath> read = overwrite ? resolveMounts(inputs) : List.of();
        if (!FilePath.isOfAnotherStore(path)) {
            List<Path> local = read.stream()
                    .flatMap(input -> input instanceof LocalPath file ? List.of(file.path()).stream() : null)
                    .toList();
            return OutputDirectory.prepare(path, overwrite, local);
        }
        return StoreOutput.prepare(storePath(path), overwrite, read);
    }

    private static List<FilePath> resolveMounts(Collection<StoredFile> inputs) {
        Map<Boolean, List<FilePath>> byIsLocal =
                inputs.stream().map(StoredFile::path).collect(Collectors.partitioningBy(LocalPath.class::isInstance));
        List<FilePath> resolved = new ArrayList<>(byIsLocal.getOrDefault(true, List.of()));
        try {
            resolved.addAll(ParallelCalls.map(
                    byIsLocal.getOrDefault(false, List.of()),
                    input -> ((StorePath) input).store().resolveMount(input)));
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE, "an input cannot be resolved: " + FileFailures.reason(e), e);
        }
        return resolved;
    }

    /**
     * Prepares an append or a dynamic partition overwrite. The job may read the table, which changes only after its last task.
     *
     * @throws EngineException {@code OUTPUT_NOT_WRITABLE}, or {@code INVALID_ARGUMENT} if the update does not fit the table
     */
    static JobOutput prepare(String path, TableUpdate update) {
        return FilePath.isOfAnotherStore(path)
                ? StoreOutput.prepare(storePath(path), update)
                : OutputDirectory.prepare(path, update, OutputStaging.Renaming.ORDINARY);
    }

    private static StorePath storePath(String path) {
        try {
            return (StorePath) FilePath.of(path);
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + path + "' is not a valid path: " + e.getMessage(), e);
        }
    }

    /** Returns the final location of the output. */
    FilePath location();

    /**
     * Returns the target to which tasks write.
     *
     * @param files how files are created on the local disk
     */
    OutputTarget target(OutputFiles files);

    /** Returns the action with which each task writes its rows. */
    default <T> PartFileOutput<T> writer(RowFormat<T> format, Compression compression) {
        return new PartFileOutput<>(target(OutputFiles.ofThisMachine()), format, compression);
    }

    /** Returns the action for rows that are sorted by partition directory; each task writes one file per directory. */
    default <T> PartitionAction<T, WrittenPart> writer(
            RowFormat<T> format, Compression compression, SerializableFunction<? super T, String> place) {
        return new PartitionDirectoryOutput<>(target(OutputFiles.ofThisMachine()), format, compression, place);
    }

    /**
     * Commits the output once all that the tasks wrote is present: moves it into place and marks it as complete. On
     * failure the caller aborts.
     *
     * @param parts the task results, one for each partition, in any order
     * @param partitions how many there are; they are numbered from 0
     * @param marks the names of empty files that are committed with the parts, for which {@link #isMark} holds
     */
    void commitWithMarks(Collection<WrittenPart> parts, int partitions, List<String> marks);

    /**
     * Commits an output of named runs.
     *
     * @param runs names that {@link #hasRun} finds in the output as soon as it is committed
     */
    default void commit(Collection<WrittenPart> parts, int partitions, List<String> runs) {
        commitWithMarks(parts, partitions, runs.stream().map(JobOutput::markOf).toList());
    }

    /** Commits the same output, and stores its {@link PartCount}. */
    default void commitCounted(Collection<WrittenPart> parts, int partitions, List<String> runs) {
        List<String> marks = new ArrayList<>(List.of(PartCount.markOf(partitions)));
        runs.forEach(run -> marks.add(markOf(run)));
        commitWithMarks(parts, partitions, marks);
    }

    /** Commits an output without a named run. */
    default void commit(Collection<WrittenPart> parts, int partitions) {
        commit(parts, partitions, List.of());
    }

    /**
     * Returns whether a directory holds the output of a run. A commit that a dead program had started is completed
     * first; one that it had not started is never applied.
     *
     * @param directory a {@link FilePath#uri}
     * @throws EngineException if a job writes to it now, so that the answer is unknown, or it can't be read
     */
    static boolean hasRun(URI directory, String run) {
        FilePath output = FilePath.of(directory);
        try {
            return output instanceof LocalPath local
                    ? OutputDirectory.hasRun(local.path(), run)
                    : StoreOutput.hasRun((StorePath) output, run);
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    "cannot determine whether the last run has written its output to " + output
                            + ", because it can't be read: " + FileFailures.reason(e),
                    e);
        }
    }

    /** Returns the name of the empty marker file that records which run wrote an output. */
    static String markOf(String run) {
        return "_run-" + run;
    }

    /** Returns whether a name is that of a marker file of a run or of a {@link PartCount}. */
    static boolean isMark(String name) {
        return name.startsWith(markOf("")) || PartCount.isMark(name);
    }

    /**
     * Removes everything that the job created; a directory it was to replace is unchanged. Failures are added to the
     * cause.
     */
    void abort(Throwable cause);
}
