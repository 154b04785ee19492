package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.ParallelCalls;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An output in a remote store. The tasks' files stay invisible until the job commits them by the {@link CommitProtocol}. Confined
 * to the driver's thread that runs the job.
 */
final class StoreOutput implements JobOutput {

    private static final int SHORT_MARK = 8;

    private final StorePath output;
    private final CommitProtocol protocol;
    private final String job;
    private final boolean existed;

    /** Part of the new files' names, so that they differ from all existing ones; empty if the directory was empty. */
    private final String mark;

    /** Null if the output is the whole directory. */
    private final @Nullable TableUpdate update;

    /** Whether the job has proposed its commit and does not know the result, so that it must not withdraw. */
    private boolean isInDoubt;

    private StoreOutput(StorePath output, String job, boolean existed, String mark, @Nullable TableUpdate update) {
        this.output = output;
        this.protocol = new CommitProtocol(output);
        this.job = job;
        this.existed = existed;
        this.mark = mark;
        this.update = update;
    }

    static StoreOutput prepare(StorePath output, boolean overwrite, Collection<FilePath> inputs) {
        CommitProtocol protocol = new CommitProtocol(output);
        try {
            EnclosingTables.rejectOutput(output);
            boolean exists = exists(output);
            if (exists && overwrite) {
                protocol.recoverOrAbandon();
            } else if (exists) {
                protocol.recover();
            }
            if (exists && !overwrite && !entries(output).isEmpty()) {
                throw OutputDirectory.alreadyExists(output);
            }
            String job = protocol.register();
            try {
                // Listed after the registration, because another job may have committed just before it.
                List<FileStatus> entries = overwrite ? entries(output) : List.of();
                if (!entries.isEmpty()) {
                    StoreOverwrite.requireReplaceable(output, entries, job, inputs);
                }
                return new StoreOutput(
                        output, job, exists, entries.isEmpty() ? "" : job.substring(0, SHORT_MARK), null);
            } catch (IOException | RuntimeException e) {
                new StoreOutput(output, job, exists, "", null).abort(e);
                throw e;
            }
        } catch (IOException e) {
            throw notWritable(output, e);
        }
    }

    /** Prepares an append or a dynamic partition overwrite. */
    static StoreOutput prepare(StorePath output, TableUpdate update) {
        CommitProtocol protocol = new CommitProtocol(output);
        try {
            EnclosingTables.rejectOutput(output);
            boolean exists = exists(output);
            if (exists) {
                protocol.recover();
                update.requireCompatible(output);
            }
            String job = protocol.register();
            return new StoreOutput(output, job, exists, job, update);
        } catch (IOException e) {
            throw notWritable(output, e);
        }
    }

    private static EngineException notWritable(StorePath output, IOException cause) {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "the output directory " + output + " can't be created: " + FileFailures.reason(cause),
                cause);
    }

    /** Returns whether the directory exists, once the commits of the tables above it are complete. */
    private static boolean exists(StorePath output) throws IOException {
        new UnfinishedCommits().completeAbove(output);
        Optional<FileStatus> status = output.store().look(output);
        if (status.isPresent() && !status.get().isDirectory()) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    output + " exists and is not a directory; outputs are directories, choose another path");
        }
        return status.isPresent();
    }

    /** Returns the entries of the directory, except {@code _temporary}. */
    private static List<FileStatus> entries(StorePath output) throws IOException {
        try {
            return output.store().list(output, name -> !name.equals(OutputDirectory.ATTEMPTS));
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    public StorePath location() {
        return output;
    }

    @Override
    public OutputTarget target(OutputFiles files) {
        return new StoreTarget(output.uri(), mark);
    }

    @Override
    public void commitWithMarks(Collection<WrittenPart> parts, int partitions, List<String> marks) {
        WrittenPart.requireAll(parts, partitions, output);
        try {
            requireRegistered();
            protocol.announce(job);
            CommitManifest manifest = manifest(parts, marks);
            requireRegistered();
            isInDoubt = true;
            boolean hasWon = protocol.commit(job, manifest) || hasPublishedAny(manifest);
            isInDoubt = false;
            if (!hasWon) {
                throw superseded();
            }
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "the output " + output + " can't be completed: " + FileFailures.reason(e)
                            + (isInDoubt ? "; the next job that reads or writes it may still complete the commit" : ""),
                    e);
        }
        try {
            protocol.release(job);
        } catch (IOException e) {
            LoggerFactory.getLogger(StoreOutput.class)
                    .warn("{} is complete, but has temporary files: {}", output, FileFailures.reason(e));
        }
    }

    private CommitManifest manifest(Collection<WrittenPart> parts, List<String> marks) throws IOException {
        for (StorePath table : StoreTrees.tablesAbove(output)) {
            excludeVisibleCommits(table);
        }
        List<PendingFile> files = new ArrayList<>();
        parts.forEach(part -> files.addAll(part.pending()));
        List<FilePath> replaced = update == null
                ? replacedByOverwrite()
                : update.replacedBy(
                        output,
                        files.stream().map(file -> FilePath.of(file.place())).toList(),
                        PartitionTypes.of(parts));
        for (String name : marks) {
            NewFile marker = output.store().create(output, name);
            marker.close();
            files.add(marker.pending());
        }
        return new CommitManifest(output, replaced, files, update != null);
    }

    /** An account may have access to one partition only. */
    private static void excludeVisibleCommits(StorePath table) throws IOException {
        try {
            new CommitProtocol(table).excludeCommits();
        } catch (AccessDeniedException e) {
            LoggerFactory.getLogger(StoreOutput.class).debug("No access to the table {}", table, e);
        }
    }

    private List<FilePath> replacedByOverwrite() throws IOException {
        List<FileStatus> entries = entries(output);
        if (!entries.isEmpty() && mark.isEmpty()) {
            throw OutputDirectory.alreadyExists(output);
        }
        List<FilePath> files = StoreTrees.files(entries);
        List<FilePath> written = files.stream()
                .flatMap(file -> file.parent().stream())
                .filter(directory -> directory.name().equals(OutputDirectory.ATTEMPTS))
                .flatMap(directory -> directory.parent().stream())
                .distinct()
                .toList();
        for (FilePath subdirectory : written) {
            new CommitProtocol((StorePath) subdirectory).excludeCommits();
        }
        FilePath success = output.resolve(OutputDirectory.SUCCESS);
        return (written.isEmpty() ? files : StoreTrees.files(entries(output)))
                .stream().filter(file -> !file.equals(success)).toList();
    }

    /** A job that another process has committed may be fenced by the next commit before it notices. */
    private boolean hasPublishedAny(CommitManifest manifest) throws IOException {
        return !mark.isEmpty()
                && ParallelCalls.map(
                                manifest.files(),
                                file -> output.store()
                                        .look(FilePath.of(file.place()))
                                        .isPresent())
                        .contains(true);
    }

    /** As {@link JobOutput#hasRun} specifies. */
    static boolean hasRun(StorePath output, String run) throws IOException {
        CommitProtocol protocol = new CommitProtocol(output);
        FilePath marker = output.resolve(JobOutput.markOf(run));
        CommitState state = CommitState.read(output);
        protocol.recover(state);
        if (!state.isIdle() && output.store().look(marker).isEmpty()) {
            protocol.fence();
        }
        return output.store().look(marker).isPresent();
    }

    private void requireRegistered() throws IOException {
        if (!protocol.isRegistered(job)) {
            throw mark.isEmpty() && !entries(output).isEmpty() ? OutputDirectory.alreadyExists(output) : superseded();
        }
    }

    private EngineException superseded() {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "another job has written to " + output
                        + " meanwhile, and its output remains; let one job at a time write to a directory");
    }

    @Override
    public void abort(Throwable cause) {
        if (isInDoubt) {
            return;
        }
        try {
            if (!protocol.isRegistered(job)) {
                // The failure may be a task's whose files the other job has removed.
                LoggerFactory.getLogger(StoreOutput.class).warn("Another job has committed to {} first", output);
            }
            protocol.release(job);
            Optional<FilePath> parent = output.parent();
            if (!existed && parent.isPresent()) {
                output.store().deleteFiles(parent.get(), List.of(StoreTrees.placeholder(output)));
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
