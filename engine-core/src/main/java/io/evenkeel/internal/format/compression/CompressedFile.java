package io.evenkeel.internal.format.compression;

import io.evenkeel.internal.storage.store.RangedFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;

/** A compressed file with random access. Confined to the task's thread; the caller that opened it closes it. */
final class CompressedFile implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final StoredFile file;
    private final RangedFile bytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private long bufferStart;
    private int bufferBytes;

    private CompressedFile(StoredFile file, RangedFile bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    static CompressedFile open(StoredFile file) throws IOException {
        return new CompressedFile(file, file.open());
    }

    long size() {
        return file.size();
    }

    /** Returns the unsigned byte at a position. */
    int at(long position) throws IOException {
        if (position < bufferStart || position >= bufferStart + bufferBytes) {
            if (position >= size()) {
                throw new DamagedFileException("ends too early, at byte " + size());
            }
            bufferStart = position;
            bufferBytes = read(position, buffer, 0, (int) Math.min(buffer.length, size() - position));
        }
        return buffer[(int) (position - bufferStart)] & 0xFF;
    }

    /** Returns the little-endian number of the given width at a position. */
    long number(long position, int bytes) throws IOException {
        long number = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            number = number << 8 | at(position + i);
        }
        return number;
    }

    /** Returns the bytes of a range, which must fit into memory. */
    byte[] bytes(long from, long to) throws IOException {
        if (to > size()) {
            throw new DamagedFileException("ends too early, at byte " + size());
        }
        byte[] bytes = new byte[Math.toIntExact(to - from)];
        for (int read = 0; read < bytes.length; ) {
            read += read(from + read, bytes, read, bytes.length - read);
        }
        return bytes;
    }

    private int read(long position, byte[] target, int offset, int length) throws IOException {
        int read;
        try {
            read = bytes.read(position, target, offset, length);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            // Distinguishes an I/O failure from a decompressor's exceptions.
            throw (IOException) new FileSystemException(file.path().toString(), null, e.getMessage()).initCause(e);
        }
        if (read <= 0) {
            throw file.changed(bytes.size());
        }
        return read;
    }

    /** Returns a range as a stream. */
    InputStream stream(long from, long to) {
        return new BulkInputStream() {

            private long position = from;

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (position == to) {
                    return -1;
                }
                int read = CompressedFile.this.read(position, target, offset, (int) Math.min(length, to - position));
                position += read;
                return read;
            }
        };
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
