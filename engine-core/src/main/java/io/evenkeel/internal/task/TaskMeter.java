package io.evenkeel.internal.task;

import io.evenkeel.stats.TaskTimes;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;

/** Measures where the time of a task goes, from the meter's creation. Confined to the task's thread. */
final class TaskMeter {

    /** Cached, because looking them up can take longer than a task. */
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();

    private final long startNanos = System.nanoTime();
    private final long startCpuNanos = cpuNanos();
    private final long startGcMillis = gcMillis();
    private long runStartNanos = startNanos;
    private long runStartCpuNanos = startCpuNanos;
    private long resultNanos;

    /** Marks the start of the run, after the program has been deserialized. */
    void runs() {
        runStartNanos = System.nanoTime();
        runStartCpuNanos = cpuNanos();
    }

    /** Adds time spent encoding the result. */
    void addResultNanos(long nanos) {
        resultNanos += nanos;
    }

    /** Returns the times so far. */
    TaskTimes times() {
        return new TaskTimes(
                runStartNanos - startNanos,
                runStartCpuNanos - startCpuNanos,
                System.nanoTime() - runStartNanos,
                cpuNanos() - runStartCpuNanos,
                resultNanos,
                gcMillis() - startGcMillis);
    }

    /** Returns the CPU time of the calling thread, or 0 if the JVM does not measure it. */
    static long cpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() && THREADS.isThreadCpuTimeEnabled()
                ? THREADS.getCurrentThreadCpuTime()
                : 0;
    }

    /** Returns the total garbage collection time since the JVM started. */
    private static long gcMillis() {
        long sum = 0;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            sum += Math.max(0, collector.getCollectionTime());
        }
        return sum;
    }
}
