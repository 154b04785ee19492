package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import java.io.IOException;

/**
 * The task memory that {@link SegmentedRows} holds: a fixed minimum acquired at the start, memory for chunk metadata,
 * and a pool for buffers and retained chunks that grows on demand. The pool never shrinks below its initial size, so
 * that a row can always be accepted.
 *
 * <p>Acquiring can call {@link MemoryConsumer#spill} of the owner. Confined to the task's thread.
 */
final class SegmentMemory {

    private static final int FLOOR_BYTES = 16 * 1024;
    private static final int STEP_BYTES = 64 * 1024;
    private static final int FIRST_ENTRIES = 2048;

    private final MemoryLease held;

    /** The memory acquired for chunk metadata. */
    private long entryBytes = (long) FIRST_ENTRIES * Segment.ENTRY_BYTES;

    /** The chunk count at which more metadata memory is acquired. */
    private long nextSettling = FIRST_ENTRIES / 2;

    private long poolBytes = FLOOR_BYTES;
    private long usedBytes;
    private int firstBytes;

    /** @param firstBytes the initial buffer size, unless memory is short */
    SegmentMemory(TaskMemory memory, MemoryConsumer owner, int firstBytes) {
        this.held = memory.lease(owner);
        this.firstBytes = firstBytes;
    }

    /** Acquires the initial memory, plus {@code fixedBytes} that are held until close. */
    void open(long fixedBytes) throws IOException {
        held.require(fixedBytes + FLOOR_BYTES + entryBytes);
    }

    /** Acquires memory that is held until close, all or nothing. */
    boolean acquire(long bytes) throws IOException {
        return held.grow(bytes);
    }

    /** Reserves memory from the pool, growing it if necessary. Returns false if memory is unavailable. */
    boolean reserve(long bytes) throws IOException {
        long missing = usedBytes + bytes - poolBytes;
        if (missing > 0) {
            long granted = held.growUpTo(Math.max(missing, STEP_BYTES));
            poolBytes += granted;
            if (usedBytes + bytes > poolBytes) {
                poolBytes -= granted;
                held.shrink(granted);
                firstBytes = ReducerBuffer.FIRST_BYTES;
                return false;
            }
        }
        usedBytes += bytes;
        return true;
    }

    /** Releases memory to the pool. */
    void free(long bytes) {
        usedBytes -= bytes;
    }

    /** Releases all used memory to the pool and resets the initial buffer size, because memory was short. */
    void freeAll() {
        usedBytes = 0;
        firstBytes = ReducerBuffer.FIRST_BYTES;
    }

    /** Returns the initial buffer size in bytes. */
    int firstBytes() {
        return firstBytes;
    }

    /** Returns the bytes of the pool that are in use. */
    long usedBytes() {
        return usedBytes;
    }

    /** Returns whether the pool exceeds its minimum size. */
    boolean canShrink() {
        return poolBytes > FLOOR_BYTES;
    }

    /** Releases the unused part of the pool. */
    void shrink() {
        long freed = poolBytes - Math.max(FLOOR_BYTES, usedBytes);
        poolBytes -= freed;
        held.shrink(freed);
    }

    /**
     * Acquires memory for chunk metadata in advance, since that memory is mandatory. If the request is denied, some
     * headroom remains and a later call retries.
     *
     * @param chunks the current number of chunks
     */
    void settleEntries(long chunks) throws IOException {
        if (chunks < nextSettling) {
            return;
        }
        long used = chunks * Segment.ENTRY_BYTES;
        if (used > entryBytes) {
            long missing = used - entryBytes;
            held.require(missing);
            entryBytes += missing;
        }
        entryBytes += held.growUpTo(entryBytes / 4);
        long left = entryBytes / Segment.ENTRY_BYTES - chunks;
        nextSettling = chunks + 1 + left / 2;
    }

    /** Releases all memory. */
    void close() {
        held.close();
    }
}
