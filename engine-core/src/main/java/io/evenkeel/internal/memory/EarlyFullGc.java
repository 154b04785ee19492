package io.evenkeel.internal.memory;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.ApplicationSettings;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;

/**
 * Runs a full garbage collection when the heap grows and its old generation has doubled since the last one.
 *
 * <p>The hash tables of a task are promoted, and die with the task. The parallel collector would grow the heap to its maximum
 * before it collects them. Touching new pages takes longer than a full collection of a few large arrays, and takes memory from the
 * page cache, which holds the shuffle files. Other collectors are left alone.
 *
 * <p>Only the code that owns the process starts it. The decisions are confined to its thread, which {@link #close} ends.
 */
public final class EarlyFullGc implements AutoCloseable {

    /** The old generation grows by at least this much between two collections. */
    static final long MIN_GROWTH_BYTES = 256 << 20;

    /** A collection is followed by this multiple of its duration without one, which bounds the cost if much is live. */
    static final int PAUSE_FACTOR = 20;

    private static final long POLL_MILLIS = 50;

    /** What the decisions need of the JVM. */
    interface Heap {
        long committedBytes();

        /** Returns the bytes in use in the old generation, garbage included; 0 if the collector is not the parallel one. */
        long oldBytes();

        void collect();

        long nanoTime();
    }

    private final Heap heap;
    private final Thread thread = new Thread(this::watch, "evenkeel-early-gc");
    private long committedBytes;
    private long liveBytes;
    private long notBeforeNanos;

    EarlyFullGc(Heap heap) {
        this.heap = heap;
        this.committedBytes = heap.committedBytes();
        this.notBeforeNanos = heap.nanoTime();
    }

    /** Starts to watch the heap of this JVM, unless the settings turn that off. */
    public static EarlyFullGc start(Configuration configuration) {
        EarlyFullGc collector = new EarlyFullGc(new JvmHeap());
        if (configuration.get(ApplicationSettings.EARLY_FULL_GC)) {
            collector.thread.setDaemon(true);
            collector.thread.start();
        }
        return collector;
    }

    private void watch() {
        while (true) {
            try {
                Thread.sleep(POLL_MILLIS);
                check();
            } catch (OutOfMemoryError e) {
                // the task that has filled the heap reports it
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /** Collects if it is due. */
    void check() {
        long before = committedBytes;
        committedBytes = heap.committedBytes();
        long start = heap.nanoTime();
        if (committedBytes > before
                && start - notBeforeNanos >= 0
                && heap.oldBytes() - liveBytes >= Math.max(liveBytes, MIN_GROWTH_BYTES)) {
            heap.collect();
            long end = heap.nanoTime();
            notBeforeNanos = end + PAUSE_FACTOR * (end - start);
            liveBytes = heap.oldBytes();
        }
    }

    /** Stops watching. Idempotent. */
    @Override
    public void close() {
        thread.interrupt();
    }

    /** The heap of this JVM. */
    static final class JvmHeap implements Heap {

        @Override
        public long committedBytes() {
            return Runtime.getRuntime().totalMemory();
        }

        @Override
        public long oldBytes() {
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                if (pool.getName().equals("PS Old Gen")) {
                    return pool.getUsage().getUsed();
                }
            }
            return 0;
        }

        @Override
        public void collect() {
            System.gc();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }
    }
}
