package io.evenkeel.internal.file;

import io.evenkeel.internal.store.FilePath;
import io.evenkeel.internal.store.LocalPath;
import io.evenkeel.internal.store.StorePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Completes the commits of crashed jobs before a part of their table is used. A commit is recorded at the root of its table, but
 * changes the partition directories below. Checks each directory once. Confined to one thread.
 */
final class UnfinishedCommits {

    private final Set<FilePath> checked = new HashSet<>();

    /** Completes the commits of the tables that a path is a partition of. The path need not exist. */
    void completeAbove(FilePath path) throws IOException {
        FilePath absolute = path instanceof LocalPath local
                ? new LocalPath(local.path().toAbsolutePath().normalize())
                : path;
        Optional<FilePath> parent = absolute.parent();
        if (parent.isPresent() && PathColumn.of(absolute.name()).isPresent()) {
            completeAt(parent.get());
        }
    }

    /** The same, and then the commit of the directory itself. */
    void completeAt(FilePath directory) throws IOException {
        if (!checked.add(directory)) {
            return;
        }
        completeAbove(directory);
        if (directory instanceof LocalPath local) {
            OutputStaging.requireWhole(local.path());
        } else if (isVisiblyBegun((StorePath) directory)) {
            StoreCommit.settle((StorePath) directory);
        }
    }

    /** An account may have access to one partition only. */
    private static boolean isVisiblyBegun(StorePath directory) throws IOException {
        try {
            return StoreCommit.isBegun(directory);
        } catch (AccessDeniedException e) {
            return false;
        }
    }
}
