package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.shuffle.RawQuota;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import java.io.Closeable;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Encodes chunks: whole batches of one reducer and one layout, split into blocks that are compressed one by one, so
 * that a batch of any size needs no more memory than a block.
 *
 * <pre>
 * chunk: one or more blocks
 * block:  0 1                             31 32
 *        |r| length of the data, 31 bits    | data ...
 *        r = 1: the data is uncompressed, since it did not shrink or compressing does not pay
 * </pre>
 *
 * <p>Confined to one thread; one chunk at a time. Closing frees native memory and is idempotent.
 */
public final class ChunkEncoder implements Closeable {

    /** The maximum records per chunk; only its count determines how many zero-length records it holds. */
    public static final int MAX_RECORDS = 1 << 20;

    static final int RAW = 1 << 31;
    static final int HEADER_BYTES = Integer.BYTES;

    private static final int MAX_BLOCK_BYTES = 256 * 1024;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final int chunkBytes;
    private final BlockCodec codec;
    private final RawQuota raw;
    private final CRC32C crc = new CRC32C();
    private final byte[] block;
    private final byte[] compressed;

    private boolean closed;
    private boolean open;
    private int layout;
    private long offset;
    private int rawLength;
    private int records;
    private int filled;
    private int blocks;
    private long written;

    /** @param raw the quota of uncompressed output */
    public ChunkEncoder(ShuffleSettings settings, RawQuota raw) {
        this.raw = raw;
        chunkBytes = Math.toIntExact(settings.chunkSize().bytes());
        codec = BlockCodec.of(settings.compression());
        block = new byte[blockBytes(settings)];
        compressed = new byte[HEADER_BYTES + (settings.compression() == Compression.NONE ? 0 : block.length)];
    }

    /** Returns the heap bytes that an encoder uses. */
    public static long memoryBytes(ShuffleSettings settings) {
        return 2L * blockBytes(settings) + HEADER_BYTES;
    }

    /** Returns the maximum encoded size of a chunk that holds at most the chunk size. */
    public static long mostBytes(ShuffleSettings settings) {
        long chunk = settings.chunkSize().bytes();
        long blocks = (chunk + blockBytes(settings) - 1) / blockBytes(settings);
        return chunk + HEADER_BYTES * Math.max(1, blocks);
    }

    private static int blockBytes(ShuffleSettings settings) {
        return (int) Math.min(settings.chunkSize().bytes(), MAX_BLOCK_BYTES);
    }

    /** Returns whether the next data is left uncompressed, because it fits in the page cache. */
    public boolean leavesRaw() {
        return raw.allows(written);
    }

    /** Returns whether a chunk is open. */
    boolean isOpen() {
        return open;
    }

    /** Returns the number of records in the open chunk. */
    int records() {
        return records;
    }

    /** Returns whether the open chunk accepts another batch. */
    boolean takes(int recordLayout, int length, int rows) {
        return recordLayout == layout && length <= chunkBytes - rawLength && rows <= MAX_RECORDS - records;
    }

    void begin(FileAppender out, int chunkLayout) {
        if (open || closed) {
            throw new IllegalStateException(open ? "a chunk is already started" : "the encoder is closed");
        }
        open = true;
        layout = chunkLayout;
        offset = out.position();
        rawLength = 0;
        records = 0;
        blocks = 0;
        filled = 0;
        crc.reset();
    }

    void add(FileAppender out, byte[] bytes, int from, int length, int rows) throws IOException {
        int position = from;
        int rest = length;
        while (rest > 0) {
            if (filled == 0 && rest >= block.length) {
                writeBlock(out, bytes, position, block.length);
                position += block.length;
                rest -= block.length;
                continue;
            }
            int step = Math.min(rest, block.length - filled);
            System.arraycopy(bytes, position, block, filled, step);
            filled += step;
            position += step;
            rest -= step;
            if (filled == block.length) {
                filled = 0;
                writeBlock(out, block, 0, block.length);
            }
        }
        rawLength = Math.addExact(rawLength, length);
        records += rows;
    }

    /**
     * Encodes a chunk of whole records that are contiguous in an array, which is not copied first.
     *
     * @param count how many records they are, from 1 to {@link #MAX_RECORDS}
     */
    public ChunkEntry encode(FileAppender out, int chunkLayout, byte[] bytes, int from, int length, int count)
            throws IOException {
        begin(out, chunkLayout);
        for (int done = 0; done < length; ) {
            int step = Math.min(block.length, length - done);
            writeBlock(out, bytes, from + done, step);
            done += step;
        }
        rawLength = length;
        records = count;
        return finish(out);
    }

    /**
     * Ends the chunk. One that holds only records of no bytes has one empty block: its length on disk must not be 0.
     */
    ChunkEntry finish(FileAppender out) throws IOException {
        if (filled > 0 || blocks == 0) {
            writeBlock(out, block, 0, filled);
        }
        open = false;
        long length = out.position() - offset;
        return new ChunkEntry(offset, Math.toIntExact(length), rawLength, records, (int) crc.getValue(), layout);
    }

    /** Drops a begun chunk; what it wrote already stays in the file. */
    void reset() {
        open = false;
    }

    private void writeBlock(FileAppender out, byte[] source, int from, int length) throws IOException {
        blocks++;
        int size = length == 0 || leavesRaw()
                ? -1
                : codec.compress(source, from, length, compressed, HEADER_BYTES, compressed.length - HEADER_BYTES);
        boolean shrunk = size > 0 && size < length;
        INT.set(compressed, 0, shrunk ? size : length | RAW);
        if (shrunk) {
            write(out, compressed, 0, HEADER_BYTES + size);
        } else {
            write(out, compressed, 0, HEADER_BYTES);
            write(out, source, from, length);
        }
    }

    private void write(FileAppender out, byte[] bytes, int from, int length) throws IOException {
        crc.update(bytes, from, length);
        out.write(bytes, from, length);
        written += length;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            codec.close();
        }
    }
}
