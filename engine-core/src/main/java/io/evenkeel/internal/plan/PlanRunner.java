package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.id.BroadcastId;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What computes plans: the engine's own scheduler, or another engine. Thread-safe: jobs may run side by side. */
public interface PlanRunner extends AutoCloseable {

    /**
     * Runs an action on some partitions of a plan and waits for its end. Interrupting the caller cancels the job.
     *
     * @param callSite what the user called, for progress and messages
     * @param results is given each partition's answer once, in no particular order, on one thread at a time
     * @throws io.evenkeel.error.EngineException if the job failed or was cancelled
     */
    <T, R> void run(
            PlanNode plan,
            PartitionAction<T, R> action,
            List<PartitionIndex> partitions,
            CallSite callSite,
            ResultHandler<R> results);

    /**
     * Refuses an action that would wait for itself: one that is called by a function in a task, or by a listener.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT}
     */
    default void requireProgram(CallSite callSite) {}

    /** Picks up changes to the settings of remote stores; called before the driver lists input files. */
    default void refreshStoreSettings() {}

    /** Has jobs that are started meanwhile, by this thread, share slots with others as a pool does. */
    default <T> T inPool(String name, Supplier<T> jobs) {
        return jobs.get();
    }

    /** Cancels every job that runs now; each ends with {@code JOB_CANCELLED} and this reason. */
    void cancelJobs(String reason);

    /**
     * No plan names this shuffle any more: what was written for it can be deleted. Not called while a job runs whose plan
     * names it.
     */
    void release(ShuffleId shuffle);

    /**
     * Returns a number that changes whenever a shuffle receives output whose rows may have moved: any output of an indeterminate
     * shuffle, and output with a new routing checksum. It is 0 before that.
     */
    default long versionOf(ShuffleId shuffle) {
        return 0;
    }

    /**
     * The rows of a {@link CacheNode} need not be kept any more: what is kept is removed, and nothing is kept from now.
     * Tasks that read it go on.
     */
    void unpersist(NodeId cached);

    /** How many partitions of a {@link CacheNode} are kept now. */
    default int kept(CacheNode cached) {
        return kept(cached.id(), cached.partitions());
    }

    /** The same, by its id and number of partitions. */
    int kept(NodeId cached, int partitions);

    /** What is kept of a dataset now: bytes in memory, then bytes on disk, of all copies. */
    long[] keptBytes(NodeId cached);

    /** The rows of a {@link CacheNode} can't be computed again: they are not dropped where they can't be written. */
    void setUnrepeatable(NodeId cached);

    /** Whether the rows of a {@link CacheNode} are kept when they are computed: true until {@link #unpersist}. */
    boolean isKept(NodeId cached);

    /**
     * Takes a value for tasks to read.
     */
    void broadcast(BroadcastId id, @Nullable Object value);

    /** Drops the executors' copies of a broadcast value; they fetch it again when they need it. */
    void unpersistBroadcast(BroadcastId id);

    /** Drops a broadcast value for ever; tasks that ask for it later are told where it was destroyed. */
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

    /** How many tasks run at a time. */
    int slots();

    /** Cancels what runs, waits for it, and removes everything the runner made. Idempotent. */
    @Override
    void close();

    /** Takes the answer of one partition. */
    @FunctionalInterface
    interface ResultHandler<R> {
        void accept(PartitionIndex partition, R result);
    }
}
