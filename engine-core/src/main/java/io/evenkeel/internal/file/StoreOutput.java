package io.evenkeel.internal.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.packing.StoredFile;
import io.evenkeel.internal.store.FilePath;
import io.evenkeel.internal.store.FileStatus;
import io.evenkeel.internal.store.NewFile;
import io.evenkeel.internal.store.PendingFile;
import io.evenkeel.internal.store.RemoteStore;
import io.evenkeel.internal.store.StorePath;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * An output in another store than the local disk. The tasks' files are whole before anybody sees one of them, and are published
 * by a {@link StoreCommit}. What is replaced has files of other names, so that the steps of the commit may be repeated by
 * anybody. Confined to the driver's thread that runs the job.
 */
final class StoreOutput implements JobOutput {

    private final StorePath output;
    private final RemoteStore store;
    private final boolean wasThere;

    /** What new files have in their names; empty if they replace nothing. */
    private final String mark;

    /** There as long as no other job has cleaned up behind itself, which would take this one's files along. */
    private final StorePath sign;

    /** Null if the output is the whole directory. */
    private final @Nullable TableUpdate update;

    private boolean isBegun;

    private StoreOutput(StorePath output, boolean wasThere, String mark, StorePath sign, @Nullable TableUpdate update) {
        this.update = update;
        this.output = output;
        this.store = output.store();
        this.wasThere = wasThere;
        this.mark = mark;
        this.sign = sign;
    }

    static StoreOutput prepare(StorePath output, boolean overwrite, Collection<StoredFile> inputs) {
        try {
            boolean isThere = isThere(output);
            boolean replaces = isThere && replaces(output, overwrite);
            if (replaces) {
                requireNoInput(output, inputs);
            }
            String job = UUID.randomUUID().toString().substring(0, 8);
            return new StoreOutput(output, isThere, replaces ? job : "", writeSign(output, job), null);
        } catch (IOException e) {
            throw notWritable(output, e);
        }
    }

    /** Prepares an append or a dynamic partition overwrite. */
    static StoreOutput prepare(StorePath output, TableUpdate update) {
        try {
            boolean isThere = isThere(output);
            if (isThere) {
                StoreCommit.settle(output);
                update.requireCompatible(output);
            }
            String job = PartNames.uniqueMark();
            return new StoreOutput(output, isThere, job, writeSign(output, job), update);
        } catch (IOException e) {
            throw notWritable(output, e);
        }
    }

    private static StorePath writeSign(StorePath output, String job) throws IOException {
        String sign = OutputDirectory.ATTEMPTS + "/" + job;
        StoreCommit.write(output, sign, "");
        return output.resolve(sign);
    }

    private static EngineException notWritable(StorePath output, IOException cause) {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "the output directory " + output + " can't be made: " + FileFailures.reason(cause),
                cause);
    }

    /** Whether the directory exists, once the commits of the tables above it are complete. */
    private static boolean isThere(StorePath output) throws IOException {
        new UnfinishedCommits().completeAbove(output);
        FileStatus there = output.store().look(output).orElse(null);
        if (there != null && !there.isDirectory()) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    output + " exists and is not a directory; outputs are directories, choose another path");
        }
        return there != null;
    }

    private static boolean replaces(StorePath output, boolean overwrite) throws IOException {
        settle(output, overwrite);
        if (old(output).isEmpty()) {
            return false;
        }
        if (!overwrite) {
            throw exists(output);
        }
        return true;
    }

    /** What can't be completed may be replaced all the same. */
    private static void settle(StorePath output, boolean overwrite) throws IOException {
        try {
            StoreCommit.settle(output);
        } catch (IOException e) {
            if (!overwrite) {
                throw e;
            }
            LoggerFactory.getLogger(StoreOutput.class)
                    .warn("{} has an output that a job did not complete; it is replaced", output, e);
            StoreCommit.forget(output);
        }
    }

    private static EngineException exists(StorePath output) {
        return new EngineException(
                ErrorCode.OUTPUT_EXISTS,
                "the output directory " + output + " exists; remove it, choose another, or ask to overwrite it");
    }

    private static void requireNoInput(StorePath output, Collection<StoredFile> inputs) {
        for (StoredFile input : inputs) { // which may be the directory itself
            if (input.path() instanceof StorePath file
                    && file.resolve(OutputDirectory.SUCCESS).isBelow(output)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the output directory " + output + " holds the input " + file
                                + ", so it can't be overwritten; choose another");
            }
        }
    }

    /** What an output would replace. */
    private static List<FileStatus> old(StorePath output) throws IOException {
        try {
            return output.store().list(output, name -> !name.equals(OutputDirectory.ATTEMPTS));
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static List<FileStatus> withoutMark(List<FileStatus> entries) {
        return entries.stream()
                .filter(entry -> !entry.path().name().equals(OutputDirectory.SUCCESS))
                .toList();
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
    public void commit(Collection<WrittenPart> parts, int partitions, List<String> runs) {
        WrittenPart.requireAll(parts, partitions, output);
        try {
            List<PendingFile> files = new ArrayList<>();
            parts.forEach(part -> files.addAll(part.pending()));
            List<FilePath> replaced = replacedBy(files);
            requireUndisturbed();
            for (String run : runs) {
                NewFile name = store.create(output, JobOutput.markOf(run));
                name.close();
                files.add(name.pending());
            }
            StoreCommit commit = new StoreCommit(output, replaced, files, update != null);
            commit.begin();
            if (store.look(sign).isEmpty()) {
                StoreCommit.forget(output);
            }
            requireUndisturbed();
            isBegun = true;
            commit.complete();
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "the output " + output + " can't be completed: " + FileFailures.reason(e)
                            + (isBegun ? "; whoever reads or writes it next with Evenkeel goes on with that" : ""),
                    e);
        }
    }

    private List<FilePath> replacedBy(List<PendingFile> files) throws IOException {
        if (update != null) {
            return update.replacedBy(
                    output,
                    files.stream().map(file -> FilePath.of(file.place())).toList());
        }
        List<FileStatus> entries = old(output);
        if (!entries.isEmpty() && mark.isEmpty()) {
            throw exists(output);
        }
        return StoreCommit.filesIn(withoutMark(entries));
    }

    /** As {@link JobOutput#hasRun} says: without its sign no job puts an output in its place any more. */
    static boolean hasRun(StorePath output, String run) throws IOException {
        RemoteStore store = output.store();
        StoreCommit.settle(output);
        if (store.look(output.resolve(JobOutput.markOf(run))).isPresent()) {
            return true;
        }
        store.deleteFiles(output, StoreCommit.signsIn(output));
        return StoreCommit.settle(output)
                && store.look(output.resolve(JobOutput.markOf(run))).isPresent();
    }

    private void requireUndisturbed() throws IOException {
        if (store.look(sign).isEmpty()) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE,
                    "another job has written to " + output + " meanwhile, and its output stands; let one job at a time"
                            + " write to a directory");
        }
    }

    @Override
    public void abort(Throwable cause) {
        try {
            if (isBegun || StoreCommit.isBegun(output)) {
                return; // by this job, or by another one
            }
            store.abandon(output);
            if (!wasThere && old(output).isEmpty()) {
                store.deleteDirectory(output);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
