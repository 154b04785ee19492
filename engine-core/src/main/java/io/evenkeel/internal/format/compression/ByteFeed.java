package io.evenkeel.internal.format.compression;

import java.io.Closeable;
import java.io.IOException;

/** A sequential stream of bytes. Confined to the task's thread; the caller that opened it closes it. */
public interface ByteFeed extends Closeable {

    /**
     * Reads at least one byte and at most {@code length}, which is not 0.
     *
     * @return how many bytes were read, -1 at the end
     */
    int read(byte[] target, int offset, int length) throws IOException;

    /**
     * Returns how many of the bytes belong to the split, for a split of a compressed file. The value is
     * {@code Long.MAX_VALUE} until a byte after the split has been read.
     */
    default long boundary() {
        return Long.MAX_VALUE;
    }

    /** Returns the first bytes of an array, which is not copied. */
    static ByteFeed of(byte[] bytes, int size) {
        return new ByteFeed() {
            private int next;

            @Override
            public int read(byte[] target, int offset, int length) {
                int count = Math.min(length, size - next);
                System.arraycopy(bytes, next, target, offset, count);
                next += count;
                return count == 0 ? -1 : count;
            }

            @Override
            public void close() {
                next = size;
            }
        };
    }
}
