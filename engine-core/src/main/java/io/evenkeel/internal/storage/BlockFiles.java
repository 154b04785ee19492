package io.evenkeel.internal.storage;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The file system access for shuffle, spill and storage files. Tests substitute an implementation that fails on demand.
 *
 * <p>Thread-safe; the files it opens are confined to the thread that opened them.
 */
public interface BlockFiles {

    /** Creates a file for writing; readable by its owner only. An existing one is an error. */
    WritableFile create(Path path) throws IOException;

    /**
     * Opens an existing file, to append after its first {@code length} bytes; the rest is truncated.
     *
     * @throws IOException also if the file is shorter
     */
    WritableFile resume(Path path, long length) throws IOException;

    /** Opens a file for reading. */
    ReadableFile open(Path path) throws IOException;

    /** Renames a file atomically, replacing an existing one. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file if it exists. */
    void delete(Path path) throws IOException;
}
