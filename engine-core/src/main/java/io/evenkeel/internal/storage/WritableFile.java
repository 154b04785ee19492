package io.evenkeel.internal.storage;

import java.io.Closeable;
import java.io.IOException;

/**
 * A file that is appended to. Confined to one thread. Closing is idempotent, and reports write failures: a file counts
 * as written when {@link #close} returned.
 */
public interface WritableFile extends Closeable {

    /** Appends all of these bytes. */
    void write(byte[] bytes, int offset, int length) throws IOException;

    /**
     * Appends a part of another file without taking it through the heap.
     *
     * @throws IOException also if the source ends early
     */
    void append(ReadableFile source, long offset, long length) throws IOException;

    /** Returns the file's length, which is the offset of the next write. */
    long position();
}
