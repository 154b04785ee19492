package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.scheduler.task.TaskFailure;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.internal.task.TaskSplit;
import io.evenkeel.stats.TaskMetrics;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Messages from an executor to the driver. Immutable by convention: arrays are handed over. */
sealed interface ToDriver extends Serializable {

    /**
     * The executor can take tasks.
     *
     * @param port where other executors reach it
     * @param memoryBytes how much execution memory its tasks share
     */
    record Ready(int port, long memoryBytes) implements ToDriver {}

    /** A heartbeat. {@code running} has the metrics so far of each task that has run for a while. */
    record Alive(List<TaskAttemptId> waiting, Map<TaskAttemptId, TaskMetrics> running) implements ToDriver {}

    /**
     * An attempt has ended.
     *
     * @param made its unpublished blocks
     */
    record Ended(TaskAttemptId attempt, End end, TaskMetrics metrics, RowCounts rows, List<BlockId> made)
            implements ToDriver {}

    /** How an attempt ended. */
    sealed interface End extends Serializable {}

    record Mapped(MapStatus status, MapStatistics statistics, Map<AccumulatorId, EncodedRows> added, TaskSplit split)
            implements End {}

    record Answered(EncodedRows answer, Map<AccumulatorId, EncodedRows> added, TaskSplit split) implements End {}

    /**
     * It failed.
     *
     * @param text the exception as text
     * @param thrown the same as the program's own object; null if it can't be sent
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Failed(
            TaskFailure failure,
            String className,
            String text,
            StackTraceElement[] stackTrace,
            byte @Nullable [] thrown,
            @Nullable String recordAtHand)
            implements End {}

    /** Asks whether an attempt may publish. */
    record MayCommit(TaskAttemptId attempt) implements ToDriver {}

    /** Asks for a piece of a value that was broadcast. */
    record AskBroadcast(BroadcastId broadcast, String createdAt, int piece) implements ToDriver {}

    /** Asks whether a dataset is still persisted. */
    record IsKept(NodeId dataset) implements ToDriver {}

    /** Asks whether a dataset can be recomputed. */
    record CanRepeat(NodeId dataset) implements ToDriver {}

    /** Asks for the other executors, or for those that hold a block. */
    record WhoElse(BlockId block, boolean isHeld) implements ToDriver {}

    /** Asks for the other executors that have idle slots. */
    record WhoIsIdle() implements ToDriver {}

    /** Reports a stored replica; the sender waits for the acknowledgement. */
    record TookCopy(BlockId block, TaskAttemptId producer) implements ToDriver {}

    /** A published block is lost. */
    record LostBlock(BlockId block) implements ToDriver {}

    /** The executor could not handle a command, so the driver must not wait for its effect. */
    record Broken(String problem) implements ToDriver {}

    /** A function of the program has ended the executor's JVM. */
    record Exits(String function) implements ToDriver {}
}
