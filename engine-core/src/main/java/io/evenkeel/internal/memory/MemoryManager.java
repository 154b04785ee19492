package io.evenkeel.internal.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.TaskAttemptId;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The memory of one executor, on-heap and off-heap: execution memory for tasks and storage memory for cached blocks.
 *
 * <p>Execution: with N tasks running, a task gets at most 1/N of the pool, and waits until it has at least 1/(2N).
 * Before it waits, blocks that borrowed execution's memory are evicted, down to the storage region. Storage: a block
 * gets what is free, after the least recently used blocks were evicted; it never takes from execution, nor the
 * {@link PoolLayout#executionReserve reserve}. Only a task that would fail otherwise
 * {@link #acquireAsLastResort gets more}. Every eviction starts with the broadcast values that no task is using; the
 * storage region does not protect those.
 *
 * <p>Thread-safe: one lock; no thread spills, evicts or allocates under it. Released memory wakes waiting tasks. Were
 * all N tasks waiting, each would hold less than 1/(2N) of what storage leaves, so more than half of that would be
 * free, which is enough for every one of them: so one of them always proceeds. That holds for one kind of memory. With
 * two kinds, tasks may each hold what another waits for; so the last one that would wait gets whatever is free instead,
 * and spills.
 */
public final class MemoryManager {

    /** How often storage tries again when others have acquired the memory that it evicted. */
    private static final int STORAGE_TRIES = 8;

    /** What a request for execution memory evicts next. */
    private enum Evictable {
        BROADCASTS,
        BLOCKS,
        NOTHING
    }

    private final MemoryPool onHeap;
    private final MemoryPool offHeap;
    private final DirectMemory direct;
    private final SpareArrays spares = new SpareArrays();

    @GuardedBy("this")
    private final Set<TaskAttemptId> tasks = new LinkedHashSet<>();

    /** Tasks that wait, and were not woken since. */
    @GuardedBy("this")
    private final Set<TaskAttemptId> waiting = new HashSet<>();

    /** Evicts for execution; set once, before tasks run, which makes it safely published. */
    private volatile StorageEvictor evictor = StorageEvictor.NONE;

    /** Set once, before tasks run. */
    private volatile StorageEvictor broadcastEvictor = StorageEvictor.NONE;

    /** Set once, before tasks run. */
    private volatile Function<TaskAttemptId, MemoryLender> lenders = task -> MemoryLender.NONE;

    /** Set once, before tasks run. */
    private volatile int forcedSpillInterval;

    /** Creates a manager with on-heap execution memory only. */
    public MemoryManager(long executionBytes) {
        this(PoolLayout.ofExecution(executionBytes), PoolLayout.EMPTY);
    }

    public MemoryManager(PoolLayout onHeap, PoolLayout offHeap) {
        this.onHeap = new MemoryPool(onHeap);
        this.offHeap = new MemoryPool(offHeap);
        this.direct = new DirectMemory(offHeap.managed());
    }

    /** Sets the evictor that execution uses to reclaim memory that storage borrowed. */
    public void evictBy(StorageEvictor storage) {
        evictor = storage;
    }

    /** Sets the evictor of broadcast values, which runs before any cached block is evicted, whoever needs the memory. */
    public void evictBroadcastsBy(StorageEvictor broadcasts) {
        broadcastEvictor = broadcasts;
    }

    /** Sets where each task borrows heap memory when the pool grants no more. */
    public void borrowFrom(Function<TaskAttemptId, MemoryLender> lenderOfTask) {
        lenders = lenderOfTask;
    }

    /** For tests: see {@link MemorySettings#FORCED_SPILL_INTERVAL}. */
    public void forceSpills(int interval) {
        forcedSpillInterval = interval;
    }

    int forcedSpillInterval() {
        return forcedSpillInterval;
    }

    /** Returns the allocator for granted off-heap memory. */
    public DirectMemory direct() {
        return direct;
    }

    /** Returns the arrays that finished tasks have left for reuse. */
    SpareArrays spares() {
        return spares;
    }

    /** Returns the heap memory available to execution while storage is empty. */
    public synchronized long executionBytes() {
        PoolLayout layout = onHeap.layout();
        return layout.soft() ? layout.managed() : layout.execution();
    }

    /** Registers a task; it counts among the N from now until its memory is closed. */
    public synchronized TaskMemory forTask(TaskAttemptId task) {
        if (!tasks.add(task)) {
            throw new IllegalStateException("task is already registered: " + task);
        }
        wakeAll();
        return new TaskMemory(this, task, lenders.apply(task));
    }

    /**
     * Acquires up to {@code bytes}; waits while the task has less than its lower bound and others hold the rest.
     *
     * @throws EngineException with {@link ErrorCode#TASK_CANCELLED} if the thread is interrupted while it would have to
     *     wait; its interrupt status stays set
     */
    long acquireExecution(TaskAttemptId task, MemoryMode mode, long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes must not be negative: " + bytes);
        }
        Evictable next = Evictable.BROADCASTS;
        while (true) {
            long toEvict;
            synchronized (this) {
                MemoryPool pool = pool(mode);
                toEvict = switch (next) {
                    case BROADCASTS -> shortfall(pool, task, bytes);
                    case BLOCKS -> missing(pool, task, bytes);
                    case NOTHING -> 0;
                };
                if (toEvict == 0) {
                    long granted = grant(pool, task, bytes);
                    if (granted >= 0) {
                        return granted;
                    }
                    if (isLastToWait(task)) {
                        return grantWhatThereIs(pool, task, bytes);
                    }
                    waitForRelease(task);
                    next = Evictable.BROADCASTS;
                    continue;
                }
                pool.claim(toEvict);
            }
            try {
                if (next == Evictable.BROADCASTS) {
                    broadcastEvictor.evict(mode, toEvict);
                    next = Evictable.BLOCKS;
                } else if (evictor.evict(mode, toEvict) <= 0) {
                    next = Evictable.NOTHING;
                }
            } finally {
                unclaim(mode, toEvict);
            }
        }
    }

    /**
     * Acquires memory for a task that has nothing left to spill and would fail without it. Such a task may exceed its
     * 1/N and evict blocks from the storage region too: they can be read from disk or recomputed. Never waits.
     *
     * @return false if that is still not enough; nothing is acquired then
     */
    boolean acquireAsLastResort(TaskAttemptId task, MemoryMode mode, long bytes) {
        boolean evictable = true;
        while (true) {
            long toEvict;
            synchronized (this) {
                MemoryPool pool = pool(mode);
                toEvict = bytes - pool.executionFree();
                if (toEvict <= 0) {
                    pool.takeExecution(task, bytes);
                    pool.raiseShare(task);
                    return true;
                }
                if (!evictable || !pool.layout().soft() || toEvict > pool.storageHeld()) {
                    return false;
                }
                pool.claim(toEvict);
            }
            try {
                evictable = evict(mode, toEvict, evictor) > 0; // if not, another thread may have evicted enough
            } finally {
                unclaim(mode, toEvict);
            }
        }
    }

    /**
     * Returns how much storage would have to release for a request to be granted whole, ignoring the storage region.
     * This is never less than {@link #missing}.
     */
    @GuardedBy("this")
    private long shortfall(MemoryPool pool, TaskAttemptId task, long bytes) {
        if (!pool.layout().soft()) {
            return 0;
        }
        long wanted = Math.min(bytes, pool.layout().managed());
        long shares = (pool.heldBy(task) + wanted) * tasks.size();
        long lacking = Math.max(shares - pool.executionNow(), wanted - pool.executionFree());
        return Math.min(pool.storageHeld(), Math.max(0, lacking));
    }

    /** Returns the bytes freed. Broadcast values go first: most belong to finished jobs, and the driver still has them. */
    private long evict(MemoryMode mode, long bytes, StorageEvictor blocks) {
        long freed = broadcastEvictor.evict(mode, bytes);
        return freed >= bytes ? freed : freed + blocks.evict(mode, bytes - freed);
    }

    /** Returns the bytes that storage must release for the task to get its share. */
    @GuardedBy("this")
    private long missing(MemoryPool pool, TaskAttemptId task, long bytes) {
        long wanted = Math.min(bytes, pool.shareLeft(task, tasks.size()));
        return Math.min(pool.borrowed(), Math.max(0, wanted - pool.executionFree()));
    }

    /** Acquires up to the task's share and returns the bytes granted; -1 if it must wait. */
    @GuardedBy("this")
    private long grant(MemoryPool pool, TaskAttemptId task, long bytes) {
        long mine = heldBy(pool, task);
        long most = pool.shareLeft(task, tasks.size());
        long granted = Math.min(bytes, Math.min(most, pool.executionFree()));
        boolean enough = granted == bytes || mine + granted >= pool.executionNow() / (2L * tasks.size());
        boolean othersHoldNothing = pool.executionHeld() == mine;
        if (enough || othersHoldNothing) {
            pool.takeExecution(task, granted);
            return granted;
        }
        return -1;
    }

    /** Returns whether all other tasks are already waiting, so that none could release memory. */
    @GuardedBy("this")
    private boolean isLastToWait(TaskAttemptId task) {
        waiting.add(task);
        if (waiting.size() < tasks.size()) {
            return false;
        }
        waiting.remove(task);
        return true;
    }

    @GuardedBy("this")
    private long grantWhatThereIs(MemoryPool pool, TaskAttemptId task, long bytes) {
        long most = pool.shareLeft(task, tasks.size());
        long granted = Math.max(0, Math.min(bytes, Math.min(most, pool.executionFree())));
        pool.takeExecution(task, granted);
        return granted;
    }

    /** Returns whether a task is waiting and has not been woken. */
    synchronized boolean anyWaits() {
        return !waiting.isEmpty();
    }

    @GuardedBy("this")
    private void wakeAll() {
        waiting.clear();
        notifyAll();
    }

    @GuardedBy("this")
    @SuppressWarnings("WaitNotInLoop") // the caller's loop rechecks the amounts
    private void waitForRelease(TaskAttemptId task) {
        boolean wasInterrupted = Thread.interrupted(); // set by a user function, not by a cancellation
        try {
            wait();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        } catch (InterruptedException e) {
            waiting.remove(task);
            Thread.currentThread().interrupt();
            throw new EngineException(
                    ErrorCode.TASK_CANCELLED, task + " was cancelled while it waited for execution memory", e);
        }
    }

    private synchronized void unclaim(MemoryMode mode, long bytes) {
        pool(mode).unclaim(bytes);
    }

    synchronized void releaseExecution(TaskAttemptId task, MemoryMode mode, long bytes) {
        heldBy(pool(mode), task);
        pool(mode).giveExecution(task, bytes);
        wakeAll();
    }

    synchronized void endTask(TaskAttemptId task) {
        tasks.remove(task);
        waiting.remove(task);
        onHeap.endTask(task);
        offHeap.endTask(task);
        wakeAll();
    }

    /**
     * Acquires storage memory, all or nothing, evicting other blocks if necessary.
     *
     * @param unroll whether the block is still being unrolled; call {@link #unrolled} when it is stored
     * @param storage evicts for this block
     * @return false if the memory is unavailable; at once if the request could never be granted
     */
    public boolean acquireStorage(MemoryMode mode, long bytes, boolean unroll, StorageEvictor storage) {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes must not be negative: " + bytes);
        }
        for (int i = 0; i < STORAGE_TRIES; i++) {
            long toEvict;
            synchronized (this) {
                MemoryPool pool = pool(mode);
                long reserve = pool.unusedReserve();
                long free = pool.storageFree() - reserve;
                if (bytes == 0 || bytes <= free) {
                    pool.takeStorage(bytes, unroll);
                    return true;
                }
                toEvict = bytes - free;
                if (bytes > pool.storageMost() - reserve || toEvict > evictable(pool, unroll, free)) {
                    return false;
                }
            }
            if (evict(mode, toEvict, storage) <= 0) {
                return false;
            }
        }
        return false;
    }

    /** With a fixed boundary, unrolling blocks may evict others only up to the size of the unroll region. */
    @GuardedBy("this")
    private long evictable(MemoryPool pool, boolean unroll, long free) {
        if (pool.layout().soft() || !unroll) {
            return pool.storageHeld();
        }
        return Math.max(0, pool.layout().unroll() - pool.unrollHeld() - free);
    }

    /** Transfers the unroll memory of a stored block to storage. */
    public synchronized void unrolled(MemoryMode mode, long bytes) {
        pool(mode).unrolled(bytes);
    }

    /** Releases the memory of a stored or unrolling block. */
    public synchronized void releaseStorage(MemoryMode mode, long bytes, boolean unroll) {
        pool(mode).giveStorage(bytes, unroll);
        wakeAll();
    }

    /** Returns whether there is any memory of this kind. */
    public boolean has(MemoryMode mode) {
        return pool(mode).layout().managed() > 0;
    }

    /** Returns the most that storage could hold now, if it evicted everything else. */
    public synchronized long storageMost(MemoryMode mode) {
        return pool(mode).storageMost();
    }

    /** Returns the most that storage could hold if tasks held nothing. */
    public long storageCapacity(MemoryMode mode) {
        PoolLayout layout = pool(mode).layout();
        return layout.soft() ? layout.managed() : layout.storage();
    }

    /** Returns the bytes held by all tasks, of both kinds. */
    public synchronized long heldBytes() {
        return onHeap.executionHeld() + offHeap.executionHeld();
    }

    /** Returns the bytes held by all tasks. */
    public synchronized long executionHeld(MemoryMode mode) {
        return pool(mode).executionHeld();
    }

    /** Returns the bytes held by stored and unrolling blocks. */
    public synchronized long storageHeld(MemoryMode mode) {
        return pool(mode).storageHeld();
    }

    /** Returns the bytes held by unrolling blocks. */
    public synchronized long unrollHeld(MemoryMode mode) {
        return pool(mode).unrollHeld();
    }

    private MemoryPool pool(MemoryMode mode) {
        return switch (mode) {
            case ON_HEAP -> onHeap;
            case OFF_HEAP -> offHeap;
        };
    }

    @GuardedBy("this")
    private long heldBy(MemoryPool pool, TaskAttemptId task) {
        if (!tasks.contains(task)) {
            throw new IllegalStateException("task is not registered: " + task);
        }
        return pool.heldBy(task);
    }
}
