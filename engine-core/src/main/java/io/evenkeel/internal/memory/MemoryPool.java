package io.evenkeel.internal.memory;

import io.evenkeel.id.TaskAttemptId;
import java.util.HashMap;
import java.util.Map;

/**
 * The accounting for one kind of memory: the bytes held, and how many more its layout allows. It allocates nothing.
 *
 * <pre>
 * soft:   |---- execution held ----|.... free ....|------ storage held ------|
 *         storage below its region is its own; above, it is borrowed, and evicted when execution wants it
 * fixed:  |---- execution held ----|.. free ..||---- storage held ----|.. free ..|
 * </pre>
 *
 * <p>Confined: guarded by the lock of the {@link MemoryManager}.
 */
final class MemoryPool {

    private final PoolLayout layout;
    private final Map<TaskAttemptId, Long> byTask = new HashMap<>();

    /** The shares of tasks that could not run within 1/N. */
    private final Map<TaskAttemptId, Long> raisedShares = new HashMap<>();

    private long executionHeld;
    private long storageHeld;
    private long unrollHeld;

    /** The bytes that execution is about to reclaim from storage, which storage must not acquire again. */
    private long claimed;

    MemoryPool(PoolLayout layout) {
        this.layout = layout;
    }

    PoolLayout layout() {
        return layout;
    }

    long executionHeld() {
        return executionHeld;
    }

    long storageHeld() {
        return storageHeld;
    }

    long unrollHeld() {
        return unrollHeld;
    }

    long heldBy(TaskAttemptId task) {
        return byTask.getOrDefault(task, 0L);
    }

    /** Returns the size of execution memory after reclaiming all that storage borrowed. */
    long executionMost() {
        return layout.soft() ? layout.managed() - Math.min(storageHeld, layout.storage()) : layout.execution();
    }

    /** Returns how much more the task may acquire while this many tasks are running. */
    long shareLeft(TaskAttemptId task, int tasks) {
        return Math.max(0, Math.max(executionMost() / tasks, raisedShares.getOrDefault(task, 0L)) - heldBy(task));
    }

    /** Until it ends, the task may hold as much as it holds now. */
    void raiseShare(TaskAttemptId task) {
        raisedShares.merge(task, heldBy(task), Math::max);
    }

    /** Returns the size of execution memory at the current storage usage. */
    long executionNow() {
        return layout.soft() ? layout.managed() - storageHeld : layout.execution();
    }

    long executionFree() {
        return executionNow() - executionHeld;
    }

    /** Returns the bytes that storage has borrowed from the execution region. */
    long borrowed() {
        return layout.soft() ? Math.max(0, storageHeld - layout.storage()) : 0;
    }

    /** Returns the most that storage could hold at the current execution usage. */
    long storageMost() {
        return layout.soft() ? layout.managed() - executionHeld : layout.storage();
    }

    long storageFree() {
        long free = storageMost() - storageHeld;
        return layout.soft() ? Math.max(0, free - claimed) : free;
    }

    /** Returns the part of the execution reserve that tasks do not hold yet. */
    long unusedReserve() {
        return Math.max(0, layout.executionReserve() - executionHeld);
    }

    void takeExecution(TaskAttemptId task, long bytes) {
        byTask.merge(task, bytes, Long::sum);
        executionHeld += bytes;
    }

    void giveExecution(TaskAttemptId task, long bytes) {
        long rest = heldBy(task) - bytes;
        if (bytes < 0 || rest < 0) {
            throw new IllegalStateException(task + " released " + bytes + " bytes, but holds " + heldBy(task));
        }
        byTask.put(task, rest);
        executionHeld -= bytes;
    }

    void endTask(TaskAttemptId task) {
        raisedShares.remove(task);
        Long rest = byTask.remove(task);
        executionHeld -= rest == null ? 0 : rest;
    }

    void takeStorage(long bytes, boolean unroll) {
        storageHeld += bytes;
        if (unroll) {
            unrollHeld += bytes;
        }
    }

    void giveStorage(long bytes, boolean unroll) {
        if (bytes < 0 || bytes > storageHeld || (unroll && bytes > unrollHeld)) {
            throw new IllegalStateException("storage released " + bytes + " bytes, but holds " + storageHeld
                    + ", of which " + unrollHeld + " in blocks that are being stored");
        }
        storageHeld -= bytes;
        if (unroll) {
            unrollHeld -= bytes;
        }
    }

    void unrolled(long bytes) {
        if (bytes < 0 || bytes > unrollHeld) {
            throw new IllegalStateException(bytes + " bytes are stored, but only " + unrollHeld + " were reserved");
        }
        unrollHeld -= bytes;
    }

    void claim(long bytes) {
        claimed += bytes;
    }

    void unclaim(long bytes) {
        claimed -= bytes;
    }
}
