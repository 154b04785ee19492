package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.straggler.StragglerSettings;
import io.evenkeel.internal.vector.BatchSource;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the hot inputs of one operator ahead, in subtasks. Confined to the task's thread.
 *
 * @param isHot whether the plan marks the partition as hot; otherwise its size must show it
 */
record SubtaskReadAhead(TaskRun task, ExecutorServices services, TaskMemory memory, boolean isHot)
        implements ReadAhead {

    /** A slice of this many stored bytes is worth handing to another thread. */
    private static final long SLICE_BYTES = 128 << 10;

    @Override
    public boolean applies(long bytes, long meanBytes) {
        StragglerSettings settings = services.load().settings();
        return services.load().splitsTasks()
                && bytes > sliceBytes()
                && (isHot || bytes >= settings.factor() * meanBytes);
    }

    @Override
    public Source open(
            Supplier<ChunkReader> chunks,
            Function<ChunkReader, BatchSource> decoder,
            RowType pairs,
            boolean wantsObjects) {
        return new ReadAheadSource(this, chunks.get(), decoder, pairs, wantsObjects);
    }

    long sliceBytes() {
        int forcedRows = services.load().settings().forcedRows();
        return forcedRows > 0 ? forcedRows : SLICE_BYTES;
    }

    /** Returns whether subtasks would have a slot now. */
    boolean mayStart() {
        return services.load().idleSlots() > 0 || services.load().settings().forcedRows() > 0;
    }
}
