package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteWriter;
import java.io.IOException;
import java.util.Arrays;

/**
 * Splits batches into blocks and serialises them. A block ends at a number of rows, or when its decoded rows would exceed a number
 * of bytes; a larger row gets a block of its own. Confined to the task's thread.
 */
public final class BlockEncoder {

    /** Receives blocks. The bytes are valid until it returns. */
    @FunctionalInterface
    public interface Target {
        void write(ByteWriter block, int rows) throws IOException;
    }

    private final int maxRows;
    private final long maxBytes;
    private final BatchSerde serde = new BatchSerde();
    private ByteWriter block = new ByteWriter(0);
    private int[] positions = {};
    private int[] lengths = {};

    public BlockEncoder(int maxRows, long maxBytes) {
        this.maxRows = Math.min(maxRows, Batch.MAX_ROWS);
        this.maxBytes = maxBytes;
    }

    public void encode(Batch rows, Target target) throws IOException {
        if (positions.length < rows.size()) {
            positions = new int[rows.size()];
            lengths = new int[rows.size()];
            Arrays.setAll(positions, row -> row);
        }
        RowLengths.of(rows, lengths);
        for (int from = 0; from < rows.size(); ) {
            int to = blockEnd(rows, from);
            block.reset();
            serde.serialize(rows, positions, from, to, block);
            target.write(block, to - from);
            from = to;
        }
        if (block.array().length > 4 * maxBytes) {
            block = new ByteWriter(0);
        }
    }

    private int blockEnd(Batch rows, int from) {
        int limit = Math.min(rows.size(), from + maxRows);
        long words = (long) Long.BYTES * rows.columns();
        long free = maxBytes - words - lengths[from];
        int to = from + 1;
        while (to < limit && words + lengths[to] <= free) {
            free -= words + lengths[to++];
        }
        return to;
    }
}
