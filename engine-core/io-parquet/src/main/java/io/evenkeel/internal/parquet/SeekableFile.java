package io.evenkeel.internal.parquet;

import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.io.InputStream;

/** A buffered stream over a file in any store. Confined to one thread; the caller that opens it closes it. */
public final class SeekableFile extends InputStream {

    private static final int BUFFER_BYTES = 1 << 16;

    private final RangedFile file;
    private final long size;
    private final byte[] buffer;
    private long bufferStart;
    private int buffered;
    private long position;

    SeekableFile(RangedFile file, long size) {
        this.file = file;
        this.size = size;
        this.buffer = new byte[(int) Math.min(size, BUFFER_BYTES)];
    }

    public long position() {
        return position;
    }

    public void seek(long target) {
        position = target;
    }

    @Override
    public int read() throws IOException {
        return fill() ? buffer[(int) (position++ - bufferStart)] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        } else if (!fill()) {
            return -1;
        }
        int from = (int) (position - bufferStart);
        int count = Math.min(length, buffered - from);
        System.arraycopy(buffer, from, target, offset, count);
        position += count;
        return count;
    }

    private boolean fill() throws IOException {
        if (position >= size) {
            return false;
        } else if (position < bufferStart || position >= bufferStart + buffered) {
            int count = (int) Math.min(buffer.length, size - position);
            buffered = 0;
            file.readFully(position, buffer, 0, count);
            bufferStart = position;
            buffered = count;
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
