package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.memory.MemoryLender;
import java.io.IOException;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.memory.MemoryConsumer;
import org.apache.spark.memory.MemoryMode;

/**
 * A task's memory in Spark's accounts. Of the execution memory that Spark guarantees to tasks, the engine manages four
 * fifths, and the rest is left to Spark's shuffle writer. A task acquires its slot's share from Spark while it runs, so that
 * cached blocks which have borrowed that memory are evicted.
 *
 * <p>Before it spills, a task also borrows up to four fifths of its slot's share of the storage memory that holds no blocks,
 * as Spark's own operators do.
 *
 * <p>Thread-safe: guarded by the monitor of Spark's task memory manager, which Spark holds when it calls {@link #spill}.
 */
final class SparkMemory extends MemoryConsumer implements MemoryLender {

    private static final double DEFAULT_FRACTION = 0.6;
    private static final double DEFAULT_STORAGE_FRACTION = 0.5;
    private static final double MIN_FRACTION = 0.01;

    /** A page of Spark's sorter takes up to an eighth of a task's memory. */
    private static final double ENGINE_SHARE = 0.8;

    private final long shareBytes;
    private final int slots;
    private final long storageRegionBytes;
    private long lentBytes;

    /** @param shareBytes one slot's share of the engine's memory */
    SparkMemory(TaskContext task, long shareBytes, int slots) {
        super(task.taskMemoryManager(), task.taskMemoryManager().pageSizeBytes(), MemoryMode.ON_HEAP);
        SparkConf spark = SparkEnv.get().conf();
        double usableHeap = shareBytes * slots / fraction(spark);
        this.shareBytes = shareBytes;
        this.slots = slots;
        this.storageRegionBytes = (long) (usableHeap * unifiedFraction(spark) * storageFraction(spark));
    }

    /** Returns the engine's fraction of the heap, after the reserve that both leave alone. */
    static double fraction(SparkConf spark) {
        return Math.max(MIN_FRACTION, ENGINE_SHARE * unifiedFraction(spark) * (1 - storageFraction(spark)));
    }

    private static double unifiedFraction(SparkConf spark) {
        return spark.getDouble("spark.memory.fraction", DEFAULT_FRACTION);
    }

    private static double storageFraction(SparkConf spark) {
        return spark.getDouble("spark.memory.storageFraction", DEFAULT_STORAGE_FRACTION);
    }

    /** Acquires the slot's share. */
    void reserve() {
        synchronized (taskMemoryManager) {
            acquireMemory(shareBytes);
        }
    }

    @Override
    public long lend(long bytes) {
        long unused = storageRegionBytes - SparkEnv.get().memoryManager().onHeapStorageMemoryUsed();
        synchronized (taskMemoryManager) {
            long wanted = Math.min(bytes, (long) (ENGINE_SHARE * unused / slots) - lentBytes);
            long granted = wanted > 0 ? acquireMemory(wanted) : 0;
            lentBytes += granted;
            return granted;
        }
    }

    @Override
    public void repay(long bytes) {
        synchronized (taskMemoryManager) {
            lentBytes -= bytes;
            freeMemory(Math.min(bytes, getUsed()));
        }
    }

    /**
     * The engine spills by its own accounts, on its own thread. But blocks that were stored after a loan can leave Spark's
     * shuffle writer less than its fifth, and it would fail the task. Then the writer gets part of the reservation.
     *
     * <p>A writer that holds enough is spilled from here instead. Spark asks a consumer again only if it has freed something,
     * and the writer may need the reservation even after its own spill.
     */
    @Override
    @SuppressWarnings("ReferenceEquality") // consumers have identity
    public long spill(long size, MemoryConsumer trigger) throws IOException {
        long writerBytes = (long) (shareBytes * (1 - ENGINE_SHARE) / ENGINE_SHARE);
        if (trigger == this) {
            return 0;
        } else if (trigger.getUsed() >= writerBytes / 2) {
            return trigger.spill(size, trigger);
        }
        long freed = Math.min(size, getUsed());
        freeMemory(freed);
        return freed;
    }

    /** Frees the share and all loans. Idempotent. */
    void release() {
        synchronized (taskMemoryManager) {
            freeMemory(getUsed());
        }
    }
}
