package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.vector.Batch;
import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/**
 * Writes the output of a {@link Redistribution.Round} to the lanes of one hot partition. The pairs of a lane keep their order.
 * Confined to the task's thread.
 */
public final class LaneWriter implements Closeable {

    /** The lane of a row that is not written. */
    public static final int NOWHERE = -1;

    private final PartitionFunction.ByLane lanes;
    private final ExchangeWriter writer;

    /**
     * Creates a writer whose buffer takes at most {@code maxBytes}.
     *
     * @param firstLane the partition of the shuffle that is lane 0
     */
    public LaneWriter(
            ShuffleRecords shuffle,
            int partitions,
            int firstLane,
            CodecRegistry codecs,
            TaskMemory memory,
            long maxBytes) {
        this.lanes = new PartitionFunction.ByLane(partitions, firstLane);
        this.writer = new ExchangeWriter(lanes, shuffle, KeyTracker.none(), codecs, memory, maxBytes);
    }

    /** Sets the type that single pairs are written with. Call it before the first one. */
    public void beginWith(RowType pairs) {
        writer.beginWith(pairs);
    }

    /** Writes one pair. Key and value are copied before this returns. */
    public void write(int lane, @Nullable Object key, @Nullable Object value) throws Exception {
        lanes.next(lane);
        writer.write(key, value);
    }

    /** Writes each pair of a batch to the lane at its position. */
    public void write(Batch pairs, int[] laneOfRow) throws Exception {
        lanes.next(laneOfRow);
        writer.write(pairs);
    }

    /** Passes all rows to the shuffle writer. */
    public void flush() throws Exception {
        writer.flush();
    }

    @Override
    public void close() {
        writer.close();
    }
}
