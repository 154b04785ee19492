package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The files that an attempt of a task writes. Confined to the task's thread; ends with {@link #publish} or {@link #remove}. */
public interface AttemptOutput {

    /**
     * Begins a file; the caller closes it.
     *
     * @param name the path within the output, possibly with directories
     */
    OutputStream create(String name) throws IOException;

    /** Returns the path to which a file is written, for messages. */
    FilePath path(String name);

    /**
     * Hands over all files, which are closed, once the driver has authorized the commit.
     *
     * @param name the name of the task's part of the output
     * @return those that the driver has to publish
     */
    List<PendingFile> publish(String name) throws IOException;

    /** Removes everything written; cleanup errors are added to the failure. */
    void remove(Throwable failure);
}
