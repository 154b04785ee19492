package io.evenkeel.internal.storage;

import java.io.IOException;
import java.nio.file.Path;

/** A file that goes back to {@link OpenFilePool} when its reader is done. Confined to the reader's thread. */
final class PooledFile implements ReadableFile {

    private final OpenFilePool owner;
    private final Path path;
    private final long seen;
    private final ReadableFile file;

    /** Whether the file may have been closed implicitly, by a failure or an interrupt. */
    private boolean isSpent;

    private boolean closed;

    /** @param seen the owner's change count when the file was opened */
    PooledFile(OpenFilePool owner, Path path, long seen, ReadableFile file) {
        this.owner = owner;
        this.path = path;
        this.seen = seen;
        this.file = file;
    }

    /** Returns the underlying file, which is then not pooled. */
    ReadableFile spend() {
        isSpent = true;
        return file;
    }

    @Override
    public long size() throws IOException {
        try {
            return file.size();
        } catch (IOException e) {
            isSpent = true;
            throw e;
        }
    }

    @Override
    public void readFully(long position, byte[] target, int offset, int length) throws IOException {
        try {
            file.readFully(position, target, offset, length);
        } catch (IOException e) {
            isSpent = true;
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        if (isSpent) {
            file.close();
        } else {
            owner.give(path, seen, file);
        }
    }
}
