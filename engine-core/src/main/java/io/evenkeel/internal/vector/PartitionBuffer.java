package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import java.io.IOException;
import java.util.Arrays;

/**
 * Buffers rows with their partitions, and emits the rows of each partition as batches serialised by {@link BatchSerde}. The rows
 * of a partition keep their order. The buffer's memory is reused after each flush. Confined to the task's thread.
 */
public final class PartitionBuffer {

    /** The partition of a row that is dropped. */
    public static final int NOWHERE = -1;

    /** From this average length on, the headers of blocks cost less than a copy of their rows into the buffer. */
    private static final int MIN_BLOCK_ROWS = 128;

    /** The blocks that are serialised together are not accounted for, so they may take no more than the words of one batch. */
    private static final long MAX_BYTES_AT_A_TIME = 2L * Batch.MAX_BYTES;

    /** Receives serialised batches. The bytes are valid until it returns. */
    @FunctionalInterface
    public interface Target {
        void write(int partition, ByteWriter batch, int rows) throws IOException;
    }

    private final Batch buffered;
    private final int partitions;
    private final long maxBytes;
    private final Target target;
    private final BatchSerde serde = new BatchSerde();
    private final ByteWriter serialized = new ByteWriter(0);
    private int[] partitionsOfRows = {};
    private int[] order = {};

    /** The index in {@link #order} at which each block starts, followed by the end of the last. */
    private int[] bounds = {};

    private int[] partitionsOfBlocks = {};

    /** Creates a buffer that flushes itself when it takes {@code maxBytes}, or has almost a full batch per partition. */
    public PartitionBuffer(RowType rowType, int partitions, long maxBytes, Target target) {
        this.buffered = new Batch(rowType);
        this.partitions = partitions;
        this.maxBytes = maxBytes;
        this.target = target;
    }

    /** Adds rows, each with its partition. The buffer retains no flat dictionary of theirs. */
    public void add(Batch rows, int[] rowPartitions) throws IOException {
        if (buffered.size() == 0 && !gainsFromBuffering(rows)) {
            order = order.length < rows.size() ? new int[rows.size()] : order;
            emit(rows, rowPartitions, 0);
            return;
        }
        int size = buffered.size() + rows.size();
        if (partitionsOfRows.length < size) {
            order = new int[Math.max(size, 2 * partitionsOfRows.length)];
            partitionsOfRows = Arrays.copyOf(partitionsOfRows, order.length);
        }
        System.arraycopy(rowPartitions, 0, partitionsOfRows, buffered.size(), rows.size());
        buffered.append(rows);
        buffered.ownFlatDictionaries();
        if (size >= (long) partitions * Batch.MAX_ROWS * 3 / 4 || bytes() >= maxBytes) {
            flush();
        }
    }

    /** Returns whether blocks of these rows alone would be too short, or would each repeat many entries of a dictionary. */
    private boolean gainsFromBuffering(Batch rows) {
        for (int column = 0; column < rows.columns(); column++) {
            Dictionary values = rows.column(column).dictionary();
            if (!values.isFlat() && values.size() > MIN_BLOCK_ROWS / 2) {
                return true;
            }
        }
        return rows.size() < (long) MIN_BLOCK_ROWS * partitions;
    }

    /** Returns the memory that the buffered rows take, given that arrays are up to twice as long as needed. */
    public long bytes() {
        return 2 * (buffered.usedBytes() + 2L * Integer.BYTES * buffered.size());
    }

    /** Emits all buffered rows. */
    public void flush() throws IOException {
        if (buffered.size() > 0) {
            emit(buffered, partitionsOfRows, Math.min(bytes(), MAX_BYTES_AT_A_TIME));
            buffered.recycle();
        }
    }

    /**
     * Serialises the rows as blocks of one partition each.
     *
     * @param maxBytesAtATime limits the blocks that are serialised together; a dictionary entry may be repeated in each of them
     */
    private void emit(Batch rows, int[] rowPartitions, long maxBytesAtATime) throws IOException {
        int[] starts = CountingSort.order(rowPartitions, rows.size(), partitions, order);
        int blocks = cut(starts, rows.rowsAtATime());
        long rowsAtATime = maxBytesAtATime / maxRowBytes(rows);
        BatchSerde.BlockTarget writer =
                (block, bytes) -> target.write(partitionsOfBlocks[block], bytes, bounds[block + 1] - bounds[block]);
        for (int first = 0, end; first < blocks; first = end) {
            end = first + 1;
            while (end < blocks && bounds[end + 1] - bounds[first] <= rowsAtATime) {
                end++;
            }
            serde.serializeAll(rows, order, bounds, first, end, serialized, writer);
        }
    }

    /** Divides the ordered rows of the partitions into blocks, and returns their number. */
    private int cut(int[] starts, int maxRows) {
        int rows = starts[partitions] - starts[0];
        int most = Math.min(rows, partitions + rows / maxRows);
        if (bounds.length <= most) {
            bounds = new int[most + 1];
            partitionsOfBlocks = new int[most];
        }
        int blocks = 0;
        for (int partition = 0; partition < partitions; partition++) {
            for (int from = starts[partition]; from < starts[partition + 1]; from += maxRows) {
                partitionsOfBlocks[blocks] = partition;
                bounds[blocks++] = from;
            }
        }
        bounds[blocks] = starts[partitions];
        return blocks;
    }

    /** Returns about the most bytes that a serialised row takes. */
    private static long maxRowBytes(Batch rows) {
        long bytes = 1;
        for (int index = 0; index < rows.columns(); index++) {
            Vector column = rows.column(index);
            bytes += (column.isConstant() ? 1 : Long.BYTES) + column.longestValue();
        }
        return bytes;
    }
}
