package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.ChannelTransfers;
import java.io.IOException;
import java.io.OutputStream;

/** A file's stream that counts the bytes written. Confined to the task's thread; closes the file, once. */
public final class CountedStream extends OutputStream {

    private final OutputStream file;
    private long bytes;
    private boolean closed;

    public CountedStream(OutputStream file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        file.write(value);
        bytes++;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int done = 0, step; done < length; done += step) {
            step = Math.min(length - done, ChannelTransfers.MAX_BYTES);
            file.write(source, offset + done, step);
        }
        bytes += length;
    }

    @Override
    public void flush() throws IOException {
        file.flush();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            file.close();
        }
    }

    /** Returns the number of bytes written. */
    public long bytes() {
        return bytes;
    }
}
