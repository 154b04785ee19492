package io.evenkeel.internal.storage.store;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.util.Collection;
import java.util.List;

/**
 * A store other than the local disk, found by {@link java.util.ServiceLoader}. Most cannot rename several files atomically, so
 * each file is written completely and then published by an idempotent step. A completed write or delete must be visible in every
 * listing that starts later. Conditional writes are not required.
 */
public interface RemoteStore extends FileStore {

    /** Returns whether it serves paths with this scheme, such as {@code s3a}. */
    boolean supports(String scheme);

    /**
     * Starts a file that is invisible until it is published. Until then it is an upload, or a file below the
     * output's {@code _temporary}.
     *
     * @param output the directory of the job's output
     * @param name the path relative to it
     */
    NewFile create(FilePath output, String name) throws IOException;

    /**
     * Makes files visible, each atomically. Files that are already published, also by a concurrent call, are skipped.
     *
     * @throws java.nio.file.NoSuchFileException if a file is neither pending nor published
     */
    void publish(Collection<PendingFile> files) throws IOException;

    /** Returns the target of a path in a mount table, such as {@code viewfs://}, and any other path unchanged. */
    default FilePath resolveMount(FilePath path) throws IOException {
        return path;
    }

    /** Creates or replaces a file that may be visible before it is closed, for a table whose log lists its files. */
    default OutputStream write(FilePath file) throws IOException {
        throw new FileSystemException(file.toString(), null, "its store cannot write the files of tables");
    }

    /**
     * Creates a file atomically, which commits a table.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    default void createIfAbsent(FilePath file, byte[] content) throws IOException {
        throw new FileSystemException(file.toString(), null, "its store cannot create a file atomically");
    }

    /** Creates an empty file and its parent directories, unless it exists. */
    void touch(FilePath file) throws IOException;

    /**
     * Returns the incomplete uploads at any depth below a directory, or the first page of them. They can only be
     * aborted.
     */
    List<PendingFile> listUploads(FilePath directory) throws IOException;

    /** Aborts those of the uploads that still exist. */
    void abortUploads(Collection<PendingFile> uploads) throws IOException;

    /** Deletes those of the files that exist, and then their parent directories below {@code top} that are empty. */
    void deleteFiles(FilePath top, Collection<FilePath> files) throws IOException;
}
