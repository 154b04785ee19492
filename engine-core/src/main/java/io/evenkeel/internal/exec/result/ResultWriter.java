package io.evenkeel.internal.exec.result;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.memory.ObjectSizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the rows that a task returns to the driver as they arrive, so that it never holds them as objects, and estimates
 * their size once decoded. See {@link ResultRows} for the format. Confined to the task's thread.
 */
public final class ResultWriter<T> {

    private static final int CHUNK_BYTES = 128 << 10;

    /** Smaller chunks are not worth an estimate. */
    private static final int MIN_SAMPLED_CHUNK_BYTES = 8 << 10;

    /** Larger rows are not decoded for an estimate; the driver notices their size while it decodes them. */
    private static final int MAX_SAMPLE_BYTES = 1 << 10;

    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
    private static final int REFERENCE_BYTES = 4;

    private final CodecRegistry codecs;
    private final ResultBudget budget;
    private final int transferFactor;
    private final List<byte[]> pieces = new ArrayList<>();
    private final ByteWriter chunk = new ByteWriter(256);
    private @Nullable ObjectSizes sizes;
    private @Nullable Codec<Object> codec;
    private int chunkRows;
    private int firstRowBytes;
    private int rows;
    private long totalBytes;

    public ResultWriter(CodecRegistry codecs, DriverHeap driver) {
        this.codecs = codecs;
        this.budget = new ResultBudget("the result of one partition", driver.bytes());
        this.transferFactor = driver.transferFactor();
    }

    /** Encodes a row; the caller may change or reuse it afterwards. */
    public void add(T row) {
        Codec<Object> current = codec;
        if (current == null || !current.accepts(row)) {
            endChunk();
            current = codecs.widened(current, row);
            codec = current;
        }
        current.write(row, chunk);
        rows = Math.incrementExact(rows);
        if (chunkRows++ == 0) {
            firstRowBytes = chunk.position();
        }
        if (chunk.position() >= CHUNK_BYTES || chunkRows == CHUNK_BYTES) {
            endChunk();
        }
    }

    public int size() {
        return rows;
    }

    /** Returns the length of the encoded rows. */
    public long bytes() {
        return totalBytes + chunk.position();
    }

    /** Returns the rows that were added. Call it once. */
    public List<T> finish() {
        endChunk();
        budget.allocate(totalBytes);
        ByteBuffer all = budget.withLargeArrays(() -> ByteBuffer.allocate((int) totalBytes));
        pieces.forEach(all::put);
        pieces.clear();
        return new ResultRows<>(rows, all.array(), codecs);
    }

    private void endChunk() {
        Codec<Object> current = codec;
        if (current == null || chunkRows == 0) {
            return;
        }
        long decodedBytes = (long) chunkRows * REFERENCE_BYTES + estimate(current);
        // The driver holds a partition's bytes while it decodes them, and copies of them while it receives them.
        budget.expect(Math.max(chunk.position() + decodedBytes, (long) chunk.position() * transferFactor));
        budget.allocate(chunk.position());
        byte[] header = new ResultRows.Chunk(current.descriptor(), chunkRows, decodedBytes, chunk.position()).header();
        totalBytes += header.length + chunk.position();
        if (totalBytes > MAX_ARRAY_BYTES) {
            throw budget.tooLarge("is larger than 2 GB");
        }
        pieces.add(header);
        pieces.add(chunk.toByteArray());
        chunk.reset();
        chunkRows = 0;
    }

    /** Returns the heap bytes of the chunk's rows, extrapolated from its first row; too low rather than too high. */
    private long estimate(Codec<Object> current) {
        if (chunk.position() < MIN_SAMPLED_CHUNK_BYTES || firstRowBytes > MAX_SAMPLE_BYTES) {
            return 0;
        }
        if (sizes == null) {
            sizes = new ObjectSizes();
        }
        // The size that a second copy adds excludes objects that all rows share, such as cached boxes and singletons.
        Object one = current.read(new ByteReader(chunk.array()));
        Object other = current.read(new ByteReader(chunk.array()));
        long rowBytes = Math.max(0, sizes.of(new Object[] {one, other}) - sizes.of(new Object[] {one, null}));
        return rowBytes * Math.min(chunkRows, chunk.position() / Math.max(1, firstRowBytes));
    }
}
