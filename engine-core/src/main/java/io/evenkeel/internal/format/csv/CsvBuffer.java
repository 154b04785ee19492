package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.compression.ByteFeed;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * A window on the bytes of a file that starts at the current row and grows with it. Any read may move the bytes, so callers keep
 * indexes relative to {@link #start}. Confined to the parser's thread; closes its input.
 */
final class CsvBuffer implements AutoCloseable {

    /** The value after the last byte; no byte has it. */
    static final int END = Integer.MIN_VALUE;

    private final ByteFeed input;
    private final int readBytes;
    private final int maxRowBytes;
    private final Supplier<EngineException> tooLong;

    private byte[] bytes;
    private int start;
    private int limit;

    /** The offset of {@code bytes[0]} in the uncompressed file. */
    private long offset;

    /**
     * Takes ownership of the input.
     *
     * @param offset of the first byte of the input in its file
     * @param tooLong creates the error for a row above {@code maxRowBytes}
     */
    CsvBuffer(ByteFeed input, long offset, int readBytes, int maxRowBytes, Supplier<EngineException> tooLong) {
        this.input = input;
        this.offset = offset;
        this.readBytes = readBytes;
        this.maxRowBytes = maxRowBytes;
        this.tooLong = tooLong;
        this.bytes = new byte[readBytes + FieldStops.BLOCK];
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the index of the first byte of the current row. */
    int start() {
        return start;
    }

    /** Returns the index after the last byte that was read. */
    int limit() {
        return limit;
    }

    /** Returns the file offset of {@link #start}. */
    long position() {
        return offset + start;
    }

    /** Returns the index of a file offset, at most {@link #limit}. */
    int indexOf(long position) {
        return (int) Math.min(limit, position - offset);
    }

    void startAt(int index) {
        start = index;
    }

    void consume(int count) {
        start += count;
    }

    /** Returns the byte at an index of the row, or {@link #END}. */
    int byteAt(int at) throws IOException {
        return start + at < limit || fill(at) ? bytes[start + at] : END;
    }

    /** Reads until the row has a byte at this index; returns false at the end of the input. */
    boolean fill(int at) throws IOException {
        int kept = limit - start;
        if (kept > maxRowBytes) {
            throw tooLong.get();
        }
        if (start > 0 || limit == capacity()) {
            byte[] target = roomFor(kept);
            System.arraycopy(bytes, start, target, 0, kept);
            bytes = target;
            offset += start;
            start = 0;
            limit = kept;
        }
        while (limit <= at) {
            int read = input.read(bytes, limit, capacity() - limit);
            if (read < 0) {
                return false;
            }
            limit += read;
        }
        return true;
    }

    /** The rest of the array is padding for {@link FieldStops}. */
    private int capacity() {
        return bytes.length - FieldStops.BLOCK;
    }

    /** Returns the array, or a larger one if the row fills more than half of it. */
    private byte[] roomFor(int kept) {
        if (kept < capacity() / 2) {
            return bytes;
        }
        long wanted = Math.min(2L * Math.max(kept, readBytes), Math.max(readBytes, maxRowBytes + 2L));
        return wanted > capacity() ? new byte[Math.toIntExact(Math.max(wanted, kept + 1L) + FieldStops.BLOCK)] : bytes;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
