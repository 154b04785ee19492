package io.evenkeel.operator;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The context of a running task. Confined to the task's thread, unless a method states otherwise. */
public interface TaskContext {

    TaskAttemptId attempt();

    /**
     * Returns the index of the partition in the running operator's own dataset. Upstream of a union, it can differ from
     * the task's partition.
     */
    PartitionIndex partition();

    TaskCounters counters();

    /** Returns the codecs for the application's classes. */
    CodecRegistry codecs();

    /**
     * Throws if the task was cancelled. Long loops that emit no rows should call this periodically.
     *
     * @throws io.evenkeel.error.EngineException with {@link io.evenkeel.error.ErrorCode#TASK_CANCELLED}
     */
    void checkCancelled();

    /**
     * Registers a callback that another thread runs if the task is interrupted. Use it to stop work that ignores
     * interrupts, such as an external process that reads the task's rows.
     *
     * @param end the callback, which must be fast, and harmless if the work has already ended
     */
    default void onInterrupt(Runnable end) {}

    /** Creates an empty temporary file for this task under {@code evenkeel.local.dirs}. The caller must delete it. */
    default Path newFile() throws IOException {
        return Files.createTempFile("evenkeel-task", null);
    }

    /**
     * Asks the driver for permission to commit this attempt's output. Exactly one attempt per partition is granted it.
     *
     * @throws io.evenkeel.error.EngineException with {@link io.evenkeel.error.ErrorCode#COMMIT_DENIED} if permission is
     *     denied
     */
    void requireCommit();
}
