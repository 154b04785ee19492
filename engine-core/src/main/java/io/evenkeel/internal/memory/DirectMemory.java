package io.evenkeel.internal.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The off-heap allocator of one executor. The JVM frees direct memory late and never on demand, so it is allocated in
 * segments and lent in blocks, which are reusable as soon as they are freed. Callers first acquire a block's bytes from
 * the {@link MemoryManager}.
 *
 * <p>Block sizes are powers of two. Segments are retained up to the memory limit; an extra one is allocated only if
 * fragmentation leaves no room for a block of the minimum requested size. A block larger than a segment has its own
 * buffer, which the JVM frees at garbage collection.
 *
 * <p>Thread-safe: one lock. A block belongs to its borrower until it is freed.
 */
public final class DirectMemory {

    /** The allocation unit of datasets that are cached off-heap. */
    public static final int SLAB_BYTES = 32 * 1024;

    private static final int LARGEST_SEGMENT = 4 * 1024 * 1024;
    private static final int SMALLEST_SEGMENT = SLAB_BYTES;
    private static final int SEGMENTS_AT_LEAST = 8;
    private static final int BLOCKS_PER_SEGMENT = 1024;

    private final int segmentBytes;
    private final long mostSegments;

    @GuardedBy("this")
    private final List<DirectSegment> segments = new ArrayList<>();

    @GuardedBy("this")
    private long lentBytes;

    /** Allocates nothing yet. */
    DirectMemory(long limitBytes) {
        long share = Long.highestOneBit(Math.max(1, limitBytes / SEGMENTS_AT_LEAST));
        this.segmentBytes = (int) Math.max(SMALLEST_SEGMENT, Math.min(LARGEST_SEGMENT, share));
        this.mostSegments = (limitBytes + segmentBytes - 1) / segmentBytes;
    }

    /** Returns the number of slabs that hold this many bytes. */
    public static long slabsFor(long bytes) {
        return (bytes + SLAB_BYTES - 1) / SLAB_BYTES;
    }

    /** Returns the size of the smallest block that holds this many bytes. */
    int blockFor(int bytes) {
        if (bytes > segmentBytes) {
            return bytes;
        }
        return Math.max(smallestBlock(), Integer.highestOneBit(Math.max(1, 2 * bytes - 1)));
    }

    /**
     * Returns the largest block size within both this many bytes and a segment, but at least the smallest block size.
     */
    int blockWithin(long bytes) {
        return (int) Math.max(smallestBlock(), Long.highestOneBit(Math.min(segmentBytes, bytes)));
    }

    private int smallestBlock() {
        return segmentBytes / BLOCKS_PER_SEGMENT;
    }

    /** Allocates a slab, like {@link #take(int, int)}. */
    public DirectBlock takeSlab() {
        return take(SLAB_BYTES, SLAB_BYTES);
    }

    /**
     * Allocates a block of {@code wanted} bytes, or a smaller one if there is no contiguous room.
     *
     * @param fewest a result of {@link #blockFor}
     * @param wanted a result of {@link #blockWithin}, or {@code fewest}
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if the JVM has no such memory
     */
    synchronized DirectBlock take(int fewest, int wanted) {
        DirectBlock block = fewest > segmentBytes ? own(fewest) : cut(fewest, wanted);
        lentBytes += block.bytes();
        return block;
    }

    private static DirectBlock own(int bytes) {
        return new DirectBlock(allocate(bytes), null, 0);
    }

    @GuardedBy("this")
    private DirectBlock cut(int fewest, int wanted) {
        DirectSegment best = segmentFor(wanted);
        if (best == null && segments.size() < mostSegments) {
            best = addSegment();
        }
        if (best != null) {
            return best.take(wanted);
        }
        for (int bytes = wanted / 2; bytes >= fewest; bytes /= 2) {
            DirectSegment smaller = segmentFor(bytes);
            if (smaller != null) {
                return smaller.take(bytes);
            }
        }
        return addSegment().take(fewest);
    }

    /** Returns the segment whose largest free block is the best fit, so that large blocks stay unsplit. */
    @GuardedBy("this")
    private @Nullable DirectSegment segmentFor(int bytes) {
        DirectSegment best = null;
        for (DirectSegment segment : segments) {
            int free = segment.largestFree();
            if (free >= bytes && (best == null || free < best.largestFree())) {
                best = segment;
                if (free == bytes) {
                    break;
                }
            }
        }
        return best;
    }

    @GuardedBy("this")
    private DirectSegment addSegment() {
        DirectSegment segment = new DirectSegment(allocate(segmentBytes), smallestBlock());
        segments.add(segment);
        return segment;
    }

    private static ByteBuffer allocate(int bytes) {
        try {
            return ByteBuffer.allocateDirect(bytes);
        } catch (OutOfMemoryError e) {
            throw new EngineException(
                    ErrorCode.OUT_OF_MEMORY,
                    "the JVM has run out of off-heap memory, although " + MemorySettings.OFF_HEAP_SIZE.key()
                            + " allows more: raise -XX:MaxDirectMemorySize to that size, or lower the setting",
                    e);
        }
    }

    /** Frees a block, which must not be used afterwards. A segment above the limit is dropped once it is empty. */
    public synchronized void give(DirectBlock block) {
        lentBytes -= block.bytes();
        DirectSegment segment = block.segment();
        if (segment == null) {
            return;
        }
        segment.give(block);
        if (segments.size() > mostSegments && segment.isFree()) {
            segments.remove(segment);
        }
    }

    /** Returns the bytes of the allocated blocks. */
    public synchronized long lentBytes() {
        return lentBytes;
    }

    /** Returns the bytes of all segments, allocated or free. */
    public synchronized long segmentBytes() {
        return (long) segments.size() * segmentBytes;
    }
}
