package io.evenkeel.internal.exec.operator;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that is unlinked as soon as it is open, so that it disappears if the process is killed. On systems that cannot
 * do that, it is deleted when the last stream is closed, which also happens when a process is killed. One thread may
 * write while another reads.
 */
final class UnnamedFile implements Closeable {

    private final OutputStream output;
    private final InputStream input;

    /** Takes over an empty file. */
    UnnamedFile(Path file) throws IOException {
        this.output = Files.newOutputStream(file);
        try {
            this.input = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException | RuntimeException e) {
            output.close();
            Files.deleteIfExists(file);
            throw e;
        }
    }

    OutputStream output() {
        return output;
    }

    /** Returns a stream that reads the written bytes from the start. */
    InputStream input() {
        return input;
    }

    @Override
    public void close() throws IOException {
        try (input) {
            output.close();
        }
    }
}
