package io.evenkeel.internal.storage.store;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A file store: the local disk, or a {@link RemoteStore} that the scheme of a path names. Failures are those of
 * {@code java.nio.file}, such as {@link java.nio.file.AccessDeniedException}. Thread-safe.
 */
public interface FileStore {

    /** Returns the status of a path; empty if it does not exist. */
    Optional<FileStatus> look(FilePath path) throws IOException;

    /**
     * Returns a directory's entries, sorted by name.
     *
     * @param names the filter on names
     * @throws java.nio.file.NoSuchFileException if there is no such directory
     * @throws java.nio.file.NotDirectoryException if it is a file
     */
    List<FileStatus> list(FilePath directory, Predicate<String> names) throws IOException;

    /**
     * Opens a file; the caller closes it.
     *
     * @param expected its status when it was listed
     */
    RangedFile open(FileStatus expected) throws IOException;

    /** Returns how many bytes of {@code [start, end)} of a file each host stores; empty if the store has no locality. */
    default Map<String, Long> bytesByHost(FilePath file, long start, long end) throws IOException {
        return Map.of();
    }
}
