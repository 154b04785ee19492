package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import java.io.IOException;
import java.util.Arrays;

/**
 * Gathers flat rows that go to partitions, and hands on those of each as {@link BatchSerde}, in the order they came. Confined
 * to the task's thread.
 */
public final class BlockScatter {
    /** Stands for a partition where a row is left out. */
    public static final int NOWHERE = -1;

    /** Takes blocks; the bytes are good until it returns. */
    @FunctionalInterface
    public interface Target {
        void write(int partition, ByteWriter block, int rows) throws IOException;
    }

    private final Batch gathered;
    private final int partitions;
    private final long mostBytes;
    private final Target target;
    private final BatchSerde blocks = new BatchSerde();
    private final ByteWriter block = new ByteWriter(0);
    private int[] partitionsOfRows = {};
    private int[] order = {};

    /** @param mostBytes what it may take, beside the rows that are added last */
    public BlockScatter(RowType rowType, int partitions, long mostBytes, Target target) {
        this.gathered = new Batch(rowType);
        this.partitions = partitions;
        this.mostBytes = mostBytes;
        this.target = target;
    }

    /** Takes rows, each with its partition. */
    public void add(Batch rows, int[] partitionsOfThese) throws IOException {
        int size = gathered.size() + rows.size();
        if (order.length < size) {
            order = new int[Math.max(size, 2 * order.length)];
            partitionsOfRows = Arrays.copyOf(partitionsOfRows, order.length);
        }
        System.arraycopy(partitionsOfThese, 0, partitionsOfRows, gathered.size(), rows.size());
        gathered.append(rows);
        if (size >= (long) partitions * Batch.MOST_ROWS * 3 / 4 || bytes() >= mostBytes) {
            flush();
        }
    }

    /** Returns the memory that the buffered rows take, given that arrays are up to twice as long as needed. */
    public long bytes() {
        return 2 * (gathered.bytes() + 2L * Integer.BYTES * gathered.size());
    }

    /** Hands on all that it has. */
    public void flush() throws IOException {
        int[] starts = CountingSort.order(partitionsOfRows, gathered.size(), partitions, order);
        int most = gathered.rowsAtATime();
        for (int partition = 0; partition < partitions; partition++) {
            for (int from = starts[partition]; from < starts[partition + 1]; from += most) {
                int to = Math.min(starts[partition + 1], from + most);
                block.reset();
                blocks.serialize(gathered, order, from, to, block);
                target.write(partition, block, to - from);
            }
        }
        gathered.size(0);
    }
}
