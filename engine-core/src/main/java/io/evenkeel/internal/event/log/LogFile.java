package io.evenkeel.internal.event.log;

import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.WritableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * One file of an event log. It receives complete batches of lines only: at whatever time the process is killed, the
 * file ends with a line that can be decompressed. Confined to the log's thread.
 */
final class LogFile {

    private final WritableFile file;
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    private final OutputStream packing;

    /** Creates the file. */
    LogFile(Path path, LogCompression compression, BlockFiles files) throws IOException {
        packing = compression.pack(packed);
        file = files.create(path);
    }

    /** Appends lines, including the last one's line feed. */
    void write(byte[] lines, int length) throws IOException {
        packing.write(lines, 0, length);
    }

    /** Writes all buffered lines to the file. */
    void flush() throws IOException {
        packing.flush();
        byte[] bytes = packed.toByteArray();
        packed.reset();
        file.write(bytes, 0, bytes.length);
    }

    /** Returns the file's size. */
    long bytes() {
        return file.position();
    }

    /** Flushes, ends the compressed stream and closes the file. */
    void close() throws IOException {
        try (file) {
            packing.close();
            byte[] bytes = packed.toByteArray();
            file.write(bytes, 0, bytes.length);
        }
    }

    /** Closes the file as it is, after a failure to write it. */
    void abandon() {
        try {
            packing.close();
        } catch (IOException e) {
            packed.reset();
        }
        try {
            file.close();
        } catch (IOException e) {
            // The earlier failure has already been reported.
            packed.reset();
        }
    }
}
