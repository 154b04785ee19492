package io.evenkeel.internal.memory;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Execution memory that a structure holds for one purpose. It grows before an allocation, shrinks after a deallocation,
 * and releases the rest when it is closed; a closed lease is empty and can grow again.
 *
 * <p>While it grows, its owner may be asked to spill and shrink this same lease, so {@link #bytes} must be read again
 * afterwards. Confined to the task's thread.
 */
public final class MemoryLease implements AutoCloseable {

    private static final long ROOM_FOR_OTHERS = 16 << 20;

    private final TaskMemory memory;
    private final MemoryConsumer owner;
    private long bytes;

    MemoryLease(TaskMemory memory, MemoryConsumer owner) {
        this.memory = memory;
        this.owner = owner;
    }

    /** Returns the bytes that it holds. */
    public long bytes() {
        return bytes;
    }

    /** Acquires all of the bytes or none. */
    public boolean grow(long more) throws IOException {
        long granted = growUpTo(more);
        if (granted < more) {
            shrink(granted);
            return false;
        }
        return true;
    }

    /**
     * Grows to a size only if that leaves headroom for others: half the limit, at most some megabytes. This is for an
     * owner that can't spill but can do without the memory.
     */
    public boolean growWithin(long wanted, long limit) throws IOException {
        if (wanted <= bytes) {
            return true;
        }
        boolean isGranted = wanted <= limit && grow(wanted - bytes + Math.min(limit / 2, ROOM_FOR_OTHERS));
        shrinkTo(wanted);
        return isGranted;
    }

    /** Acquires as many of the bytes as are available, and returns their number. */
    public long growUpTo(long more) throws IOException {
        long granted = memory.acquire(more, owner);
        bytes += granted;
        return granted;
    }

    /**
     * Acquires memory that the owner requires.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if it is unavailable; nothing is acquired then
     */
    public void require(long more) throws IOException {
        memory.require(more, owner);
        bytes += more;
    }

    /** Releases some bytes. */
    public void shrink(long less) {
        if (less < 0 || less > bytes) {
            throw new IllegalArgumentException(
                    "the " + owner.name() + " releases " + less + " bytes of a lease of " + bytes);
        }
        bytes -= less;
        memory.release(less, owner);
    }

    /** Releases the bytes above this size. */
    public void shrinkTo(long most) {
        if (bytes > most) {
            shrink(bytes - most);
        }
    }

    /**
     * Acquires memory for a page and allocates it. If the heap is exhausted despite the accounting, all of the task's
     * consumers, including the owner, are asked to spill, and the allocation is retried once. The page has arbitrary
     * content and is reused by other tasks after this one ends.
     *
     * @return a page of {@code wanted} bytes, or of as many as were granted, at least {@code fewest}; null if that is
     *     not granted. The lease grows by its length.
     * @throws OutOfMemoryError if the heap has no room after the spills; nothing is acquired then
     */
    public byte @Nullable [] newPage(int fewest, int wanted) throws IOException {
        byte[] page = memory.allocatePage(fewest, wanted, owner);
        bytes += page == null ? 0 : page.length;
        return page;
    }

    /** Acquires and allocates an off-heap block, like {@link #newPage}; the lease must be off-heap. */
    @Nullable
    DirectBlock newBlock(int fewest, int wanted) throws IOException {
        DirectBlock block = memory.allocateBlock(fewest, wanted, owner);
        bytes += block == null ? 0 : block.bytes();
        return block;
    }

    /** Releases all bytes. */
    @Override
    public void close() {
        shrink(bytes);
    }
}
