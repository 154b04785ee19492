package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Removes what ended jobs have left in an output of a remote store: {@code _temporary} and incomplete uploads. A job registers
 * before it writes anything, so whatever was listed before a listing without jobs is garbage, however late it is removed. If a
 * job is registered, the cleanup is left to it. Other programs do not register, so their files and uploads are left alone.
 * Stateless.
 */
final class StoreCleanup {

    private StoreCleanup() {}

    /** A failure is only logged: it changes no result, and the next job tries again. */
    static void run(StorePath output) {
        try {
            List<FileStatus> entries = CommitState.entries(output);
            if (!CommitState.of(entries).isIdle()) {
                return;
            }
            List<FilePath> files = new ArrayList<>(StoreTrees.files(
                    entries.stream().filter(StoreCleanup::isOwn).toList()));
            abortUploads(output);
            if (CommitState.readTwice(output).isIdle()) {
                files.add(StoreTrees.placeholder(output.resolve(OutputDirectory.ATTEMPTS)));
                output.store().deleteFiles(output, files);
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(StoreCleanup.class)
                    .warn("Temporary files in {} cannot be removed: {}", output, FileFailures.reason(e));
        }
    }

    /** Hadoop's committers, which Spark uses, stage a job's files in a directory that is named by a number. */
    private static boolean isOwn(FileStatus temporary) {
        return !(temporary.isDirectory() && temporary.path().name().matches("\\d+"));
    }

    private static boolean isOwn(FilePath upload) {
        return PartNames.isOwn(upload.name())
                || JobOutput.isMark(upload.name())
                || upload.parent()
                        .filter(parent -> parent.name().equals(OutputDirectory.ATTEMPTS))
                        .isPresent();
    }

    /** Stores list uploads one page at a time. */
    private static void abortUploads(StorePath output) throws IOException {
        Set<PendingFile> aborted = new HashSet<>();
        while (true) {
            Map<FilePath, Boolean> idle = new HashMap<>();
            List<PendingFile> orphans = new ArrayList<>();
            for (PendingFile upload : output.store().listUploads(output)) {
                FilePath place = FilePath.of(upload.place());
                if (isOwn(place) && isOrphan(place, output, idle) && aborted.add(upload)) {
                    orphans.add(upload);
                }
            }
            if (orphans.isEmpty()) {
                return;
            }
            output.store().abortUploads(orphans);
        }
    }

    /** An upload may belong to a job for a subdirectory of the output, or for the table that the output is a partition of. */
    private static boolean isOrphan(FilePath upload, StorePath output, Map<FilePath, Boolean> idle) throws IOException {
        List<StorePath> owners = new ArrayList<>(StoreTrees.tablesAbove(output));
        owners.add(output);
        for (FilePath above = upload.parent().orElse(output);
                above instanceof StorePath directory && directory.isBelow(output) && !directory.equals(output);
                above = above.parent().orElse(output)) {
            owners.add(directory);
        }
        for (StorePath owner : owners) {
            if (!idle.containsKey(owner)) {
                idle.put(owner, isIdle(owner));
            }
            if (!idle.getOrDefault(owner, false)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isIdle(StorePath directory) throws IOException {
        try {
            return CommitState.readTwice(directory).isIdle();
        } catch (AccessDeniedException e) {
            return false;
        }
    }
}
