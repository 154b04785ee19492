package io.evenkeel.internal.memory;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Execution memory that a structure holds for one purpose. It grows before something is made, shrinks when something is let
 * go, and gives back the rest when it is closed; closed, it is empty and can grow again.
 *
 * <p>While it grows, its owner may be asked to spill, and then shrink this very lease: {@link #bytes} is looked at again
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

    /** How much it holds. */
    public long bytes() {
        return bytes;
    }

    /** Takes all of this, or nothing. */
    public boolean grow(long more) throws IOException {
        long granted = growUpTo(more);
        if (granted < more) {
            shrink(granted);
            return false;
        }
        return true;
    }

    /**
     * Grows to a size, if half as much as its limit is left for others then, or some megabytes: for an owner that
     * can't spill, and can do without. Takes nothing otherwise.
     */
    public boolean growWithin(long wanted, long limit) throws IOException {
        if (wanted <= bytes) {
            return true;
        }
        boolean isGranted = wanted <= limit && grow(wanted - bytes + Math.min(limit / 2, ROOM_FOR_OTHERS));
        shrinkTo(wanted);
        return isGranted;
    }

    /** Takes as much of this as can be had. */
    public long growUpTo(long more) throws IOException {
        long granted = memory.acquire(more, owner);
        bytes += granted;
        return granted;
    }

    /**
     * Takes what the owner can't do without.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if it can't be had; nothing is taken then
     */
    public void require(long more) throws IOException {
        memory.require(more, owner);
        bytes += more;
    }

    /** Gives some of it back. */
    public void shrink(long less) {
        if (less < 0 || less > bytes) {
            throw new IllegalArgumentException(
                    "the " + owner.name() + " releases " + less + " bytes of a lease of " + bytes);
        }
        bytes -= less;
        memory.release(less, owner);
    }

    /** Gives back what it holds above this. */
    public void shrinkTo(long most) {
        shrink(Math.max(0, bytes - most));
    }

    /**
     * Takes memory for a page and makes it. Where the heap is short in spite of the accounts, all of the task's consumers
     * are asked to spill, the owner included, and it is tried once more. What is in it means nothing, and it belongs to the
     * task: when that ends, others get it.
     *
     * @return a page of {@code wanted} bytes, or of as many as were granted, at least {@code fewest}; null if that is not
     *     granted. Its length is what it takes of the lease.
     * @throws OutOfMemoryError if the heap has no room after the spills; nothing is taken then
     */
    public byte @Nullable [] newPage(int fewest, int wanted) throws IOException {
        byte[] page = memory.allocatePage(fewest, wanted, owner);
        bytes += page == null ? 0 : page.length;
        return page;
    }

    /** Takes memory outside the heap for a block and makes it, as {@link #newPage} does; the lease is of such memory. */
    @Nullable
    DirectBlock newBlock(int fewest, int wanted) throws IOException {
        DirectBlock block = memory.allocateBlock(fewest, wanted, owner);
        bytes += block == null ? 0 : block.bytes();
        return block;
    }

    /** Gives everything back. */
    @Override
    public void close() {
        shrink(bytes);
    }
}
