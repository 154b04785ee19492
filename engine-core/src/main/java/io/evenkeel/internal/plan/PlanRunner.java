package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.storage.CachedSize;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes plans: the engine's own scheduler, or another engine. Thread-safe: jobs may run concurrently. */
public interface PlanRunner extends AutoCloseable {

    /**
     * Runs an action on some partitions of a plan and waits for it to finish. Interrupting the caller cancels the job.
     *
     * @param callSite the user's call, for progress and messages
     * @param results receives each partition's result once, in no particular order, on one thread at a time
     * @throws io.evenkeel.error.EngineException if the job failed or was cancelled
     */
    <T, R> void run(
            PlanNode plan,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite callSite,
            ResultHandler<R> results);

    /**
     * Rejects an action that would wait for itself: one called from a function in a task, or from a listener.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT}
     */
    default void requireProgram(CallSite callSite) {}

    /** Picks up changes to the settings of remote stores; called before the driver lists input files. */
    default void refreshStoreSettings() {}

    /** Runs the supplier so that the jobs this thread starts meanwhile share slots as members of the pool. */
    default <T> T inPool(String name, Supplier<T> jobs) {
        return jobs.get();
    }

    /** Cancels every job that runs now; each ends with {@code JOB_CANCELLED} and this reason. */
    void cancelJobs(String reason);

    /**
     * Releases a shuffle that no plan references any more, so that its output can be deleted. Not called while a
     * running job's plan references it.
     */
    void release(ShuffleId shuffle);

    /**
     * Returns a number that changes whenever a shuffle receives output whose rows may have moved: any output of an indeterminate
     * shuffle, and output with a new routing checksum. It is 0 before that.
     */
    default long versionOf(ShuffleId shuffle) {
        return 0;
    }

    /** Removes the cached rows of a {@link CacheNode} and stops caching them. Tasks that read it continue. */
    void unpersist(NodeId cached);

    /** Returns the number of currently cached partitions of a {@link CacheNode}. */
    default int kept(CacheNode cached) {
        return kept(cached.id(), cached.partitions());
    }

    /** Returns the number of currently cached partitions, given the node's id and partition count. */
    int kept(NodeId cached, int partitions);

    /** Returns the size of each dataset that has cached blocks, including all replicas. */
    Map<NodeId, CachedSize> cachedSizes();

    /** Marks the rows of a {@link CacheNode} as not recomputable: they are not dropped if they cannot be written. */
    void setUnrepeatable(NodeId cached);

    /** Returns whether the rows of a {@link CacheNode} are cached when computed: true until {@link #unpersist}. */
    boolean isKept(NodeId cached);

    /** Registers a value for tasks to read. */
    void broadcast(BroadcastId id, @Nullable Object value);

    /** Drops the executors' copies of a broadcast value; they fetch it again when they need it. */
    void unpersistBroadcast(BroadcastId id);

    /** Drops a broadcast value permanently; tasks that request it later get an error naming where it was destroyed. */
    void destroyBroadcast(BroadcastId id, String destroyedAt);

    /**
     * Returns a plan and its stages as text, with the shuffle writer of each exchange.
     *
     * @param remarks returns the text to print after a node; empty for none
     */
    String explainStages(PlanNode plan, Function<PlanNode, String> remarks);

    /** Returns a thread dump of an executor or of the driver. May wait some seconds for another process. */
    default ThreadDump threadDump(String executor) {
        return executor.equals(ThreadDump.DRIVER)
                ? ThreadDump.ofThisJvm(Map.of())
                : ThreadDump.unavailable("This runner cannot take thread dumps of its executors."
                        + " On Spark, use the Executors tab of the Spark UI.");
    }

    /** Returns the number of tasks that run concurrently. */
    int slots();

    /** Cancels running jobs, waits for them, and removes everything the runner created. Idempotent. */
    @Override
    void close();

    /** Receives the result of one partition. */
    @FunctionalInterface
    interface ResultHandler<R> {
        void accept(PartitionIndex partition, R result);
    }
}
