package io.evenkeel.internal.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the heap has no room left for a growing structure, before the JVM stalls in garbage collection. The
 * structure reports its growth; once it is large, and the heap looks full, a full collection shows how much of the heap
 * is live.
 *
 * <p>How far a generational heap can be filled is not known exactly, so a nearly full heap also counts as full when
 * collections take almost all the time while the structure hardly grows.
 *
 * <p>Confined to one thread.
 */
public final class HeapGuard {

    /** Usage, garbage included, from which a collection is forced. */
    private static final double LOOKS_FULL = 0.97;

    /** Live data from which the heap counts as full. The gap to the share above limits how often a collection is forced. */
    private static final double FULL = 0.94;

    /** A structure smaller than this share of the heap is not what fills it. */
    private static final int FIRST_CHECK_DIVISOR = 64;

    private static final int CHECK_EVERY_BYTES = 16 << 10;

    /** Usage below which nothing else is checked. */
    private static final double NEARLY_FULL = 0.75;

    /**
     * A stall is this many collections, taking this share of the time, while the structure grows by less than 1/64 of
     * the heap.
     */
    private static final int STALL_COLLECTIONS = 6;

    private static final double STALL_TIME_SHARE = 0.95;

    private final long heapBytes = Runtime.getRuntime().maxMemory();
    private final long headroomBytes;
    private long grownBytes;
    private long nextCheckBytes = heapBytes / FIRST_CHECK_DIVISOR;
    private @Nullable Progress since;

    private record Progress(long grownBytes, long collections, long collectionMillis, long nanos) {}

    public HeapGuard() {
        this(0);
    }

    /** @param headroomBytes what must stay free for the buffers that feed the structure; at most 1/16 of the heap counts */
    public HeapGuard(long headroomBytes) {
        this.headroomBytes = Math.min(headroomBytes, heapBytes / 16);
    }

    /** Returns whether the structure may grow by this many bytes. */
    public boolean admits(long bytes) {
        grownBytes += bytes;
        if (grownBytes < nextCheckBytes) {
            return true;
        }
        nextCheckBytes = grownBytes + CHECK_EVERY_BYTES;
        long needed = bytes + headroomBytes;
        if (usedBytes() + needed < NEARLY_FULL * heapBytes) {
            return true;
        }
        boolean stalled = isStalled();
        if ((!stalled && usedBytes() + needed < LOOKS_FULL * capacityBytes()) || !collectGarbage()) {
            return true;
        }
        return usedBytes() + needed < (stalled ? NEARLY_FULL * heapBytes : FULL * capacityBytes());
    }

    private boolean isStalled() {
        long collections = 0;
        long millis = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections += collector.getCollectionCount();
            millis += collector.getCollectionTime();
        }
        Progress now = new Progress(grownBytes, collections, millis, System.nanoTime());
        Progress start = since;
        if (start == null || grownBytes - start.grownBytes() > heapBytes / FIRST_CHECK_DIVISOR) {
            since = now;
            return false;
        }
        if (collections - start.collections() < STALL_COLLECTIONS) {
            return false;
        }
        since = now;
        return (millis - start.collectionMillis()) * 1e6 > STALL_TIME_SHARE * (now.nanos() - start.nanos());
    }

    private static long usedBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /**
     * Returns the capacity for live data. Of a survivor space only the part in use counts, as nothing is allocated
     * there.
     */
    private long capacityBytes() {
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getType() == MemoryType.HEAP) {
                MemoryUsage usage = pool.getUsage();
                bytes += pool.getName().contains("Survivor") ? usage.getUsed() : Math.max(0, usage.getMax());
            }
        }
        return bytes == 0 ? heapBytes : Math.min(bytes, heapBytes);
    }

    /** Returns false if the JVM ignores the request ({@code -XX:+DisableExplicitGC}). */
    private static boolean collectGarbage() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        System.gc();
        return garbage.refersTo(null);
    }
}
