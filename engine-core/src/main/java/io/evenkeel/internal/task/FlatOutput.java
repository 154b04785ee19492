package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BlockScatter;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes flat pairs for the reducers that their keys name: as blocks of columns, or row by row where the writer
 * takes none, or blocks would be small. Confined to the task's thread.
 */
final class FlatOutput implements Closeable {
    /** What is gathered for each reducer, where there is so much memory, and below which blocks don't pay. */
    private static final long MOST_BYTES_OF_REDUCER = 1 << 19;

    private static final long FEWEST_BYTES_OF_REDUCER = 1 << 15;
    private static final long MOST_BYTES = 1 << 25;

    private final RowPartitioner partitioner;
    private final int reducers;
    private final ShuffleRecords writer;
    private final KeyWatch watch;
    private final MemoryLease memory;
    private final long wantedBytes;
    private final BatchHasher hashes = new BatchHasher();
    private final ByteWriter encoded = new ByteWriter(0);
    private int[] reducersOfRows = {};
    private int[] lengths = {};

    /** The form of the rows that came since the last flush; null if there are none. */
    private @Nullable RowType form;

    private @Nullable BlockScatter scatter;

    /** @param mostBytes how much memory it may take */
    FlatOutput(
            RowPartitioner partitioner,
            int reducers,
            ShuffleRecords writer,
            KeyWatch watch,
            TaskMemory memory,
            long mostBytes) {
        this.partitioner = partitioner;
        this.reducers = reducers;
        this.writer = writer;
        this.watch = watch;
        this.memory = memory.lease(new Unspillable("blocks for reducers"));
        this.wantedBytes = Math.min(Math.min(mostBytes, MOST_BYTES), reducers * MOST_BYTES_OF_REDUCER);
    }

    /** Takes pairs; nobody else gives the writer anything before {@link #flush}. */
    @SuppressWarnings("ReferenceEquality") // who goes on with one form goes on with one object
    void write(Batch pairs) throws Exception {
        if (pairs.rowType() != form) {
            begin(pairs);
        }
        if (lengths.length < pairs.size()) {
            lengths = new int[pairs.size()];
            reducersOfRows = new int[pairs.size()];
        }
        Batch keys = pairs.keys();
        long[] ofKeys = partitioner.usesHash() ? hashes.of(keys) : watch.hashes(keys, hashes);
        partitioner.place(keys, ofKeys, reducersOfRows);
        pairs.lengths(lengths);
        watch.sawAll(keys, ofKeys, lengths, reducersOfRows);
        if (scatter != null) {
            scatter.add(pairs, reducersOfRows);
        } else {
            writeEach(pairs);
        }
    }

    private void begin(Batch pairs) throws IOException {
        flush();
        RecordLayout layout = new RecordLayout(
                pairs.keys().codec().descriptor(), pairs.values().codec().descriptor());
        ShuffleRecords.Blocks blocks = writer.blocks().orElse(null);
        if (blocks != null
                && wantedBytes >= reducers * FEWEST_BYTES_OF_REDUCER
                && memory.growWithin(wantedBytes, wantedBytes)) {
            RecordLayout inColumns = layout.inColumns();
            scatter = new BlockScatter(
                    pairs.rowType(),
                    reducers,
                    wantedBytes,
                    (reducer, block, rows) -> blocks.write(reducer, inColumns, block, rows));
        } else {
            writer.layout(layout);
        }
        form = pairs.rowType();
    }

    private void writeEach(Batch pairs) throws IOException {
        for (int row = 0; row < pairs.size(); row++) {
            if (reducersOfRows[row] != RowPartitioner.NOWHERE) {
                encoded.reset();
                pairs.write(row, encoded);
                writer.write(reducersOfRows[row], encoded.array(), 0, encoded.position());
            }
        }
    }

    /** Writes what it has gathered. */
    void flush() throws IOException {
        if (scatter != null) {
            scatter.flush();
        }
        close();
    }

    @Override
    public void close() {
        form = null;
        scatter = null;
        memory.close();
    }
}
