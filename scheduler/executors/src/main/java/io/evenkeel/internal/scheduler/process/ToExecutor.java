package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.MapStatus;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Messages from the driver to an executor. Immutable by convention: arrays are shared, and never modified. */
sealed interface ToExecutor extends Serializable {

    /**
     * Starts an attempt. Parts that many tasks share are sent with the first of them, and referenced by a number in the
     * others.
     *
     * @param program the number of the stage's program
     * @param programBytes the program; null if it was sent before
     * @param split the serialised split of the partition; null if it reads shuffles only
     * @param inputs the number of the map outputs that are read
     * @param outputs those outputs; null if they were sent before
     * @param forget numbers that are no longer referenced
     */
    @SuppressWarnings("ArrayRecordComponent")
    record RunTask(
            JobId job,
            TaskAttemptId attempt,
            int program,
            byte @Nullable [] programBytes,
            byte @Nullable [] split,
            @Nullable TaskReadSpec slice,
            int inputs,
            @Nullable Map<ShuffleId, List<MapStatus>> outputs,
            long stackBytes,
            List<Integer> forget)
            implements ToExecutor {}

    record CancelTask(TaskAttemptId attempt, String reason) implements ToExecutor {}

    /** This output is no longer read. */
    record DropOutput(MapStatus output) implements ToExecutor {}

    record DropBroadcast(BroadcastId broadcast) implements ToExecutor {}

    record PublishBlock(BlockId block, TaskAttemptId producer) implements ToExecutor {}

    record DiscardBlocks(TaskAttemptId producer) implements ToExecutor {}

    record RemoveDataset(NodeId dataset) implements ToExecutor {}

    /** Asks for the size of each cached dataset. */
    record MeasureCache() implements ToExecutor {}

    /** Asks for a thread dump. */
    record DumpThreads() implements ToExecutor {}

    /** The session is over. */
    record Stop() implements ToExecutor {}
}
