package io.evenkeel.internal.storage;

import java.io.EOFException;
import java.io.IOException;
import java.util.Objects;

/** A copy of a small file. Thread-safe, unlike open files; closing does nothing. */
public final class FileInMemory implements ReadableFile {

    private final byte[] bytes;

    private FileInMemory(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Reads all of a file, which stays open. */
    public static FileInMemory of(ReadableFile file) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(file.size())];
        file.readFully(0, bytes, 0, bytes.length);
        return new FileInMemory(bytes);
    }

    @Override
    public long size() {
        return bytes.length;
    }

    @Override
    public void readFully(long position, byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (position < 0 || position > bytes.length - length) {
            throw new EOFException("bytes " + position + " to " + (position + length) + " of " + bytes.length);
        }
        System.arraycopy(bytes, (int) position, target, offset, length);
    }

    @Override
    public void close() {}
}
