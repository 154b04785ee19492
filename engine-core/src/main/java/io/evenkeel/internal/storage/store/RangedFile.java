package io.evenkeel.internal.storage.store;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;

/** A file with random access. Confined to one thread; the caller that opened it closes it. */
public interface RangedFile extends Closeable {

    /**
     * Reads at least one byte and at most {@code length}, which is not 0.
     *
     * @return how many bytes were read, -1 at the end of the file
     */
    int read(long position, byte[] target, int offset, int length) throws IOException;

    /** Returns the file's current length. */
    long size() throws IOException;

    /**
     * Reads exactly {@code length} bytes.
     *
     * @throws EOFException if the file ends first
     */
    default void readFully(long position, byte[] target, int offset, int length) throws IOException {
        for (int filled = 0; filled < length; ) {
            int read = read(position + filled, target, offset + filled, length - filled);
            if (read < 0) {
                throw new EOFException(
                        "the file ends at " + (position + filled) + ", expected " + length + " bytes from " + position);
            }
            filled += read;
        }
    }
}
