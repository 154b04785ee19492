package io.evenkeel.internal.exec.broadcast;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.StorageEvictor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One executor's copies of broadcast values: each is fetched and decoded once, when the first task asks for it, while
 * other tasks wait for it. A copy takes storage memory, which is released once the copy is dropped and no running task
 * uses it. Copies of finished jobs are only dropped when the driver's garbage collector finds their plans, so any copy
 * that no task is using can be evicted, and is fetched again on its next use.
 *
 * <p>Running tasks may hold the memory that a copy needs, for example a sort that is returning its rows. The copy then
 * stays on the heap without a reservation, and only until its last task ends. So does the build side of a join that is
 * larger than all storage memory: the planner has limited it by the heap, and the join cannot be planned again.
 *
 * <p>Thread-safe: one lock for the map, one for each copy while it is fetched. No thread fetches or waits while it
 * holds the map's lock.
 */
public final class ExecutorBroadcasts implements AutoCloseable {

    /** Unused build sides keep at most this fraction of storage memory when another value is fetched. */
    private static final int STORAGE_PER_UNUSED_BYTE = 4;

    /** A value up to this size, such as the key of a lookup, is accepted even without any storage memory. */
    private static final long SMALL_VALUE_BYTES = 1 << 16;

    private final BroadcastSource source;
    private final CodecRegistry codecs;
    private final MemoryManager memory;
    private final StorageEvictor evictor;
    private final ObjectSizes sizes = new ObjectSizes();

    /** In order of access. */
    @GuardedBy("this")
    private final Map<BroadcastId, Copy> copies = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * A local copy of a value, possibly still being fetched. Its counts are guarded by the lock of the map, the value
     * by its own.
     */
    static final class Copy {

        private final BroadcastId id;
        private int users;
        private boolean dropped;
        private boolean isUnreserved;
        private boolean isBuildSide;
        private long heldBytes;

        @GuardedBy("this")
        private boolean ready;

        @GuardedBy("this")
        private @Nullable Object value;

        private Copy(BroadcastId id) {
            this.id = id;
        }

        @Nullable
        synchronized Object value() {
            return value;
        }
    }

    /**
     * Creates the copies of one executor and registers them for eviction.
     *
     * @param evictor evicts cached blocks when storage memory is short
     */
    public ExecutorBroadcasts(
            BroadcastSource source, CodecRegistry codecs, MemoryManager memory, StorageEvictor evictor) {
        this.source = source;
        this.codecs = codecs;
        this.memory = memory;
        this.evictor = evictor;
        memory.evictBroadcastsBy(this::evict);
    }

    /** Returns one task's view of the broadcasts, which is closed when the task ends. */
    public TaskBroadcasts forTask() {
        return new TaskBroadcasts(this);
    }

    /** Returns a fetched copy, which is in use until {@link #release}. */
    Copy acquire(BroadcastId id, String createdAt) {
        Copy copy;
        synchronized (this) {
            copy = copies.computeIfAbsent(id, Copy::new);
            copy.users++;
        }
        try {
            makeReady(copy, createdAt);
            return copy;
        } catch (Throwable e) {
            releaseStorage(remove(copy));
            release(copy);
            throw e;
        }
    }

    private void makeReady(Copy copy, String createdAt) {
        synchronized (copy) {
            if (!copy.ready) {
                copy.value = fetch(copy, createdAt);
                copy.ready = true;
            }
        }
    }

    /** Fetches a value, and retries once if it arrives corrupt. */
    private @Nullable Object fetch(Copy copy, String createdAt) {
        evictUnusedBuildSides();
        Object value;
        try {
            value = source.fetch(copy.id, createdAt).decode(codecs);
        } catch (EngineException e) {
            if (e.code() != ErrorCode.CORRUPT_DATA) {
                throw e;
            }
            value = source.fetch(copy.id, createdAt).decode(codecs);
        }
        long bytes;
        boolean isBuildSide = value instanceof BuiltOnExecutor;
        if (value instanceof BuiltOnExecutor serialized) {
            BuiltOnExecutor.Built built = serialized.build(codecs);
            value = built.value();
            bytes = built.bytes();
        } else {
            bytes = sizes.of(value);
            requireCapacity(bytes, createdAt);
        }
        boolean isReserved = memory.acquireStorage(MemoryMode.ON_HEAP, bytes, false, evictor);
        synchronized (this) {
            copy.heldBytes = isReserved ? bytes : 0;
            copy.isUnreserved = !isReserved;
            copy.isBuildSide = isBuildSide;
        }
        return value;
    }

    private void requireCapacity(long bytes, String createdAt) {
        if (bytes > Math.max(SMALL_VALUE_BYTES, memory.storageCapacity(MemoryMode.ON_HEAP))) {
            throw new EngineException(
                    ErrorCode.OUT_OF_MEMORY,
                    "the broadcast of " + createdAt + " takes about " + bytes
                            + " bytes, for which there is no storage memory: give the executors more memory"
                            + " (--executor-memory, or --driver-memory in local mode), or make the value a dataset and"
                            + " join it");
        }
    }

    /**
     * Makes room on the heap for a fetch, which holds several times the size of its value before that size is known. Most
     * unused build sides belong to finished stages.
     */
    private void evictUnusedBuildSides() {
        long excess = -memory.storageCapacity(MemoryMode.ON_HEAP) / STORAGE_PER_UNUSED_BYTE;
        synchronized (this) {
            for (Copy copy : copies.values()) {
                excess += copy.isBuildSide && copy.users == 0 ? copy.heldBytes : 0;
            }
        }
        if (excess > 0) {
            evictUnused(excess, copy -> copy.isBuildSide);
        }
    }

    private long evict(MemoryMode mode, long wantedBytes) {
        return mode == MemoryMode.ON_HEAP ? evictUnused(wantedBytes, copy -> true) : 0;
    }

    /** Drops copies that no task is using, least recently used first, and returns the bytes freed. */
    private long evictUnused(long wantedBytes, Predicate<Copy> isEligible) {
        long freed = 0;
        synchronized (this) {
            for (Copy copy : List.copyOf(copies.values())) {
                if (freed < wantedBytes && copy.users == 0 && isEligible.test(copy)) {
                    freed += remove(copy);
                }
            }
        }
        releaseStorage(freed);
        return freed;
    }

    /** Ends a use. */
    void release(Copy copy) {
        long freed;
        synchronized (this) {
            copy.users--;
            freed = copy.users == 0 && (copy.dropped || copy.isUnreserved) ? remove(copy) : 0;
        }
        releaseStorage(freed);
    }

    /** Drops the copy of a value. */
    public void drop(BroadcastId id) {
        long freed;
        synchronized (this) {
            Copy copy = copies.get(id);
            freed = copy == null ? 0 : remove(copy);
        }
        releaseStorage(freed);
    }

    /** Removes a copy from the map, and returns the bytes to release: none while a task uses it. Idempotent. */
    private synchronized long remove(Copy copy) {
        if (!copy.dropped) {
            copy.dropped = true;
            copies.remove(copy.id);
        }
        if (copy.users > 0) {
            return 0;
        }
        long bytes = copy.heldBytes;
        copy.heldBytes = 0;
        return bytes;
    }

    private void releaseStorage(long bytes) {
        if (bytes > 0) {
            memory.releaseStorage(MemoryMode.ON_HEAP, bytes, false);
        }
    }

    /** Returns the number of local copies. */
    public synchronized int size() {
        return copies.size();
    }

    /** Drops everything. Idempotent. */
    @Override
    public void close() {
        List<BroadcastId> ids;
        synchronized (this) {
            ids = List.copyOf(copies.keySet());
        }
        ids.forEach(this::drop);
    }
}
