package io.evenkeel.internal.spill;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import java.io.IOException;
import java.util.Arrays;

/**
 * Splits batches into blocks and serialises them. A block ends at {@link SortSettings#batchSize} rows, or when the decoded rows would
 * exceed {@link SortSettings#blockSize}; a larger row gets a block of its own. Confined to the task's thread.
 */
final class BlockEncoder {

    /** Receives blocks. The bytes are valid until it returns. */
    @FunctionalInterface
    interface Target {
        void write(ByteWriter block, int rows) throws IOException;
    }

    private final SortSettings settings;
    private final BatchSerde serde = new BatchSerde();
    private ByteWriter block = new ByteWriter(0);
    private int[] positions = {};
    private int[] lengths = {};

    BlockEncoder(SortSettings settings) {
        this.settings = settings;
    }

    void encode(Batch rows, Target target) throws IOException {
        if (positions.length < rows.size()) {
            positions = new int[rows.size()];
            lengths = new int[rows.size()];
            Arrays.setAll(positions, row -> row);
        }
        rows.lengths(lengths);
        for (int from = 0; from < rows.size(); ) {
            int to = blockEnd(rows, from);
            block.reset();
            serde.serialize(rows, positions, from, to, block);
            target.write(block, to - from);
            from = to;
        }
        if (block.array().length > 4L * settings.blockBytes()) {
            block = new ByteWriter(0);
        }
    }

    private int blockEnd(Batch rows, int from) {
        int limit = Math.min(rows.size(), from + Math.min(settings.batchSize(), Batch.MOST_ROWS));
        long words = (long) Long.BYTES * rows.columns();
        long free = settings.blockBytes() - words - lengths[from];
        int to = from + 1;
        while (to < limit && words + lengths[to] <= free) {
            free -= words + lengths[to++];
        }
        return to;
    }
}
