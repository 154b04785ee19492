package io.evenkeel.internal.task;

import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything an executor needs to run one attempt. Immutable.
 *
 * @param program the stage's program, or what this task needs of it
 * @param split supplies the split of the partition's source; null if the partition reads shuffles only. The
 *     thread that runs the attempt calls it, because sources and their contents may be user code
 * @param slice what the task reads, if that is not the planned partition with its index
 * @param inputs for each shuffle the stage reads, all its map outputs in map order
 * @param stackBytes the stack size that the program may need; 0 if any thread's stack suffices
 */
public record TaskDescription(
        JobId job,
        TaskAttemptId attempt,
        TaskPayload program,
        Supplier<@Nullable TaskPayload> split,
        @Nullable TaskReadSpec slice,
        Map<ShuffleId, List<MapStatus>> inputs,
        long stackBytes) {

    /** The {@code split} of tasks that read shuffles only. */
    public static final Supplier<@Nullable TaskPayload> NO_SPLIT = () -> null;

    /** Returns the planned partition of the stage, at which the program is opened. */
    int plannedPartition() {
        return slice == null ? attempt.partition().value() : slice.partition();
    }

    /** Returns what the task reads. */
    TaskReadSpec read() {
        return slice == null ? new TaskReadSpec(plannedPartition(), List.of()) : slice;
    }
}
