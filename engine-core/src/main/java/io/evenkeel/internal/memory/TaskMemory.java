package io.evenkeel.internal.memory;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.TaskAttemptId;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The execution memory of one task attempt. Structures hold it by {@link MemoryLease leases}, and acquire it before
 * they allocate; a shortfall is freed by spilling the task's own consumers, largest first.
 *
 * <p>Confined to the task's thread.
 */
public final class TaskMemory implements AutoCloseable {

    private final MemoryManager manager;
    private final TaskAttemptId task;
    private final MemoryLender lender;
    private final Map<MemoryConsumer, Long> held = new LinkedHashMap<>();

    /** The off-heap pages in use. */
    private final Set<Pages> outside = Collections.newSetFromMap(new IdentityHashMap<>());

    private final TaskArrays arrays;
    private long heldBytes;
    private long peakBytes;
    private long borrowedBytes;
    private @Nullable MemoryConsumer spilling;
    private boolean closed;
    private long requestsBesideOthers;

    TaskMemory(MemoryManager manager, TaskAttemptId task, MemoryLender lender) {
        this.manager = manager;
        this.lender = lender;
        this.task = task;
        this.arrays = new TaskArrays(manager.spares());
    }

    /** Returns a new, empty lease for a consumer. */
    public MemoryLease lease(MemoryConsumer owner) {
        return new MemoryLease(this, owner);
    }

    /**
     * Acquires memory for a consumer, spilling others of this task (and then the consumer itself) when there is not
     * enough.
     *
     * @return the bytes granted: {@code bytes}, or less when nothing more is available
     * @throws IllegalStateException if it is called while a consumer spills
     * @throws EngineException with {@link ErrorCode#TASK_CANCELLED} if the task is cancelled while it waits
     * @throws IOException if a consumer can't write; nothing is acquired then
     */
    long acquire(long bytes, MemoryConsumer consumer) throws IOException {
        if (spilling != null) {
            throw new IllegalStateException(task + ": the " + consumer.name() + " acquires " + bytes
                    + " bytes while the " + spilling.name() + " spills");
        }
        if (isSpillForced(consumer)) {
            spillAllBut(consumer);
        }
        long granted = 0;
        boolean complete = false;
        try {
            granted = take(consumer.mode(), bytes);
            while (granted < bytes && spillOne(bytes - granted, consumer)) {
                granted += take(consumer.mode(), bytes - granted);
            }
            complete = true;
        } finally {
            if (!complete) {
                giveBack(consumer.mode(), granted);
            }
        }
        record(granted, consumer);
        return granted;
    }

    @SuppressWarnings("ReferenceEquality") // consumers are identified by their objects
    private boolean isSpillForced(MemoryConsumer asking) {
        int interval = manager.forcedSpillInterval();
        return interval > 0
                && held.keySet().stream().anyMatch(other -> other != asking && !(other instanceof Unspillable))
                && ++requestsBesideOthers % interval == 0;
    }

    /** Acquires what the pool grants, and borrows the rest if it can. */
    private long take(MemoryMode mode, long bytes) {
        long granted = manager.acquireExecution(task, mode, bytes);
        if (granted == bytes || mode != MemoryMode.ON_HEAP) {
            return granted;
        }
        long borrowed = lender.lend(bytes - granted);
        borrowedBytes += borrowed;
        return granted + borrowed;
    }

    /** Repays loans first. */
    private void giveBack(MemoryMode mode, long bytes) {
        long repaid = mode == MemoryMode.ON_HEAP ? repay(bytes) : 0;
        manager.releaseExecution(task, mode, bytes - repaid);
    }

    private long repay(long most) {
        long repaid = Math.min(most, borrowedBytes);
        if (repaid > 0) {
            borrowedBytes -= repaid;
            lender.repay(repaid);
        }
        return repaid;
    }

    private void record(long granted, MemoryConsumer consumer) {
        if (granted > 0) {
            held.merge(consumer, granted, Long::sum);
            heldBytes += granted;
            peakBytes = Math.max(peakBytes, heldBytes);
        }
    }

    /**
     * Acquires memory that the consumer requires.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if it is unavailable; nothing is acquired then
     */
    void require(long bytes, MemoryConsumer consumer) throws IOException {
        long granted = acquire(bytes, consumer);
        if (granted < bytes && manager.acquireAsLastResort(task, consumer.mode(), bytes - granted)) {
            record(bytes - granted, consumer);
        } else if (granted < bytes) {
            release(granted, consumer);
            throw new EngineException(
                    ErrorCode.OUT_OF_MEMORY,
                    task + ": the " + consumer.name() + " needs " + bytes + " bytes of execution memory, but only "
                            + granted + " were available; the task holds " + heldBytes
                            + ", cached blocks " + manager.storageHeld(consumer.mode())
                            + ". " + wayOut(consumer.mode()));
        }
    }

    private static String wayOut(MemoryMode mode) {
        return switch (mode) {
            case ON_HEAP ->
                "Give the process more memory (--driver-memory), run fewer tasks at a time"
                        + " (local[N]) or raise evenkeel.memory.fraction.";
            case OFF_HEAP -> "Raise evenkeel.memory.offHeap.size, or run fewer tasks at a time (local[N]).";
        };
    }

    /** Acquires memory for a page and allocates it: see {@link MemoryLease#newPage}. */
    byte @Nullable [] allocatePage(int fewest, int wanted, MemoryConsumer consumer) throws IOException {
        return allocate(fewest, wanted, consumer, granted -> arrays.bytes((int) granted));
    }

    /**
     * Returns an array whose memory is already acquired. It has arbitrary content and is reused by other tasks after
     * this one ends.
     */
    public byte[] newBytes(int length) {
        return arrays.bytes(length);
    }

    /** Works like {@link #newBytes}. The length is rounded up by at most a sixteenth, so that tasks of similar size share arrays. */
    public long[] newLongs(int minLength) {
        int step = Math.max(1, Integer.highestOneBit(minLength) / 16);
        return arrays.longs((minLength + step - 1) / step * step);
    }

    /** Returns pages for an owner: off-heap if that is enabled, else on the heap. */
    public Pages pages(MemoryConsumer owner) {
        return new Pages(this, owner, hasOffHeap() ? MemoryMode.OFF_HEAP : MemoryMode.ON_HEAP);
    }

    /** Returns whether off-heap memory is enabled. */
    public boolean hasOffHeap() {
        return manager.has(MemoryMode.OFF_HEAP);
    }

    /**
     * Acquires and allocates an off-heap block, like {@link #allocatePage}. The consumer is charged the block's size.
     */
    @Nullable
    DirectBlock allocateBlock(int fewest, int wanted, MemoryConsumer consumer) throws IOException {
        DirectMemory direct = manager.direct();
        int least = direct.blockFor(fewest);
        int most = Math.max(least, direct.blockWithin(wanted));
        return allocate(least, most, consumer, granted -> {
            DirectBlock block =
                    direct.take(least, granted == most ? most : Math.max(least, direct.blockWithin(granted)));
            release(granted - block.bytes(), consumer);
            return block;
        });
    }

    void giveBlock(DirectBlock block) {
        manager.direct().give(block);
    }

    void track(Pages pages) {
        outside.add(pages);
    }

    void untrack(Pages pages) {
        outside.remove(pages);
    }

    private <T> @Nullable T allocate(long fewest, long wanted, MemoryConsumer consumer, LongFunction<T> allocation)
            throws IOException {
        boolean wasShort = false;
        while (true) {
            long granted = acquire(wanted, consumer);
            if (granted < fewest) {
                release(granted, consumer);
                return null;
            }
            try {
                return allocation.apply(granted);
            } catch (OutOfMemoryError | EngineException e) {
                release(granted, consumer);
                if (wasShort) {
                    throw e;
                }
                wasShort = true;
                LoggerFactory.getLogger(TaskMemory.class)
                        .warn("{}: cannot allocate {} bytes for the {}, spilling", task, granted, consumer.name());
                spillAllBut(null);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // consumers are identified by their objects
    private void spillAllBut(@Nullable MemoryConsumer spared) throws IOException {
        for (MemoryConsumer consumer : List.copyOf(held.keySet())) {
            Long bytes = held.get(consumer);
            if (bytes != null && consumer != spared) {
                spill(consumer, bytes);
            }
        }
    }

    /** Releases memory. It does nothing after the task's end, which released everything. */
    void release(long bytes, MemoryConsumer consumer) {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes must not be negative: " + bytes);
        }
        if (bytes == 0 || closed) {
            return;
        }
        long rest = held.getOrDefault(consumer, 0L) - bytes;
        if (rest < 0) {
            throw new IllegalStateException(
                    "the " + consumer.name() + " released " + bytes + " bytes, " + -rest + " more than it holds");
        }
        if (rest == 0) {
            held.remove(consumer);
        } else {
            held.put(consumer, rest);
        }
        heldBytes -= bytes;
        giveBack(consumer.mode(), bytes);
    }

    /** Returns the bytes that all consumers hold. */
    public long heldBytes() {
        return heldBytes;
    }

    /** Returns the peak of the bytes held. */
    public long peakBytes() {
        return peakBytes;
    }

    /** Returns the consumers that still hold memory, with how much: at task end, each is a leak. */
    public Map<String, Long> holders() {
        Map<String, Long> names = new LinkedHashMap<>();
        held.forEach((consumer, bytes) -> names.merge(consumer.name(), bytes, Long::sum));
        return names;
    }

    /**
     * Asks consumers to spill, largest first and the requester last, until one frees something. The freed bytes are
     * measured, because a consumer that falsely reported progress would be asked forever. If other tasks are waiting,
     * consumers of the other kind of memory are asked too: those tasks may wait for that kind while they hold this one.
     */
    @SuppressWarnings("ReferenceEquality") // consumers are identified by their objects
    private boolean spillOne(long wanted, MemoryConsumer asking) throws IOException {
        return spillAny(consumer -> consumer != asking && consumer.mode() == asking.mode(), wanted)
                || spill(asking, wanted)
                || (manager.anyWaits() && spillAny(consumer -> consumer.mode() != asking.mode(), wanted));
    }

    private boolean spillAny(Predicate<MemoryConsumer> which, long wanted) throws IOException {
        List<MemoryConsumer> largestFirst = held.entrySet().stream()
                .sorted(Map.Entry.<MemoryConsumer, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .filter(which)
                .toList();
        for (MemoryConsumer consumer : largestFirst) {
            if (held.containsKey(consumer) && spill(consumer, wanted)) {
                return true;
            }
        }
        return false;
    }

    private boolean spill(MemoryConsumer consumer, long wanted) throws IOException {
        long before = heldBytes;
        spilling = consumer;
        try {
            consumer.spill(wanted);
        } finally {
            spilling = null;
        }
        return heldBytes < before;
    }

    /** Releases all memory at the task's end, and frees off-heap pages at once. Idempotent. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        outside.forEach(Pages::dropBlocks);
        outside.clear();
        repay(borrowedBytes);
        manager.endTask(task);
        held.clear();
        heldBytes = 0;
        arrays.leave();
    }

    /** Returns the executor's pool, for a structure that knows when nothing reads its arrays any more. */
    public SpareArrays spareArrays() {
        return manager.spares();
    }
}
