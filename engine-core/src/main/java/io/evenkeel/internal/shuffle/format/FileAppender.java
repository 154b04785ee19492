package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.IOException;

/**
 * Appends to a file through a buffer, so that small pieces cost no system call each. The file's owner closes it after
 * {@link #flush}. Writes end at multiples of the buffer's length, which lets the page cache use whole folios.
 *
 * <p>Confined to one thread.
 */
public final class FileAppender {

    private final WritableFile file;
    private final byte[] buffer;
    private int filled;

    /**
     * @param file the file to append to
     * @param buffer used by this appender alone as long as it is written to
     */
    public FileAppender(WritableFile file, byte[] buffer) {
        this.file = file;
        this.buffer = buffer;
    }

    /** Returns the offset of the next byte. */
    public long position() {
        return file.position() + filled;
    }

    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (buffer.length == 0) {
            file.write(bytes, offset, length);
            return;
        }
        for (int done = 0, step; done < length; done += step) {
            int rest = length - done;
            int room = buffer.length - Math.max(filled, (int) (position() % buffer.length));
            if (filled == 0 && rest >= room) {
                step = rest - (rest - room) % buffer.length;
                file.write(bytes, offset + done, step);
            } else {
                step = Math.min(room, rest);
                System.arraycopy(bytes, offset + done, buffer, filled, step);
                filled += step;
                if (step == room) {
                    flush();
                }
            }
        }
    }

    /** Appends a part of another file as it is. */
    public void append(ReadableFile source, long offset, long length) throws IOException {
        flush();
        file.append(source, offset, length);
    }

    /** Hands everything to the file. */
    public void flush() throws IOException {
        if (filled > 0) {
            int length = filled;
            filled = 0;
            file.write(buffer, 0, length);
        }
    }

    WritableFile file() {
        return file;
    }
}
