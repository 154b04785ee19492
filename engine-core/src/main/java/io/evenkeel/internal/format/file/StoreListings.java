package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the input directories of remote stores for one pass of an {@link InputListing}: completes their commits first, and lists
 * partition directories ahead, in parallel. Confined to one thread.
 */
final class StoreListings {

    private final UnfinishedCommits commits;
    private final Map<FilePath, List<FileStatus>> prefetched = new HashMap<>();

    StoreListings(UnfinishedCommits commits) {
        this.commits = commits;
    }

    /** Returns all entries of a directory. */
    List<FileStatus> entries(StorePath directory) throws IOException {
        List<FileStatus> entries = prefetched.remove(directory);
        if (entries != null && !hasWriter(entries)) {
            return entries;
        }
        if (entries == null) {
            entries = directory.store().list(directory, name -> true);
        }
        if (hasWriter(entries)) {
            commits.completeWritten(directory);
            entries = directory.store().list(directory, name -> true);
        }
        prefetched.putAll(StoreTrees.list(
                StoreTrees.directories(entries, StoreListings::isPartition), StoreListings::isPartition));
        return entries;
    }

    /** Lists ahead the remote directories among the matches of a pattern. */
    void prefetch(Collection<FileStatus> matches) throws IOException {
        List<FilePath> remote = StoreTrees.directories(matches, name -> true).stream()
                .filter(StorePath.class::isInstance)
                .toList();
        prefetched.putAll(StoreTrees.list(remote, StoreListings::isPartition));
    }

    private static boolean isPartition(String name) {
        return PathColumn.of(name).isPresent();
    }

    private static boolean hasWriter(List<FileStatus> entries) {
        return entries.stream().anyMatch(entry -> entry.path().name().equals(OutputDirectory.ATTEMPTS));
    }
}
