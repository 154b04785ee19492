package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.CachedBlocks;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.stats.TaskMetrics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The driver's handle of an executor, wherever it runs. Thread-safe. No call waits for tasks or for another process but
 * {@link #close} and {@link #threadDump}.
 */
public interface ExecutorHandle extends AutoCloseable {

    ExecutorId id();

    /** Returns how many tasks it runs at a time. */
    int slots();

    /** Returns how much execution memory its tasks share. */
    long memoryBytes();

    /** Starts an attempt; its end is reported, whatever happens. */
    void launch(TaskDescription description);

    /** Reports an attempt that could not be started. */
    void refuse(TaskAttemptId attempt, RuntimeException problem);

    /** Asks an attempt to end. */
    void cancel(TaskAttemptId attempt, String reason);

    /** Asks all attempts to end. */
    void cancelAll(String reason);

    /** Returns the attempts that are known to be waiting now. */
    List<TaskAttemptId> waiting();

    /** Returns the metrics so far of an attempt that was launched this long ago; null if they are unknown. */
    @Nullable
    TaskMetrics progress(TaskAttemptId attempt, long nanos);

    /** Returns the threads of its JVM. Not for the driver's loop: it may wait some seconds. */
    ThreadDump threadDump();

    /** Deletes a map output that is no longer read. A file that can't be deleted stays until the executor ends. */
    void drop(MapStatus output);

    /** Drops its copy of a broadcast value. */
    void drop(BroadcastId broadcast);

    /** Returns its cached blocks. */
    CachedBlocks blocks();

    /** Returns whether the caller is one of its tasks. */
    boolean isRunningThis();

    /** Makes {@link #close} wait only briefly for tasks, because the JVM is shutting down. */
    void hurry();

    /** Ends its tasks, waits for them as long as for cancelled ones, and removes its files. Idempotent. */
    @Override
    void close();
}
