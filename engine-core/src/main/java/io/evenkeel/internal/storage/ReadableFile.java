package io.evenkeel.internal.storage;

import java.io.Closeable;
import java.io.IOException;

/** A file with random access. Confined to one thread. Closing is idempotent. */
public interface ReadableFile extends Closeable {

    long size() throws IOException;

    /**
     * Reads exactly this many bytes.
     *
     * @throws java.io.EOFException if the file ends first
     */
    void readFully(long position, byte[] target, int offset, int length) throws IOException;
}
