package io.evenkeel.internal.scheduler.process;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.launcher.LauncherSettings;
import org.slf4j.LoggerFactory;

/**
 * The number and size of the executors. Immutable.
 *
 * @param executors the number of processes
 * @param slots the number of concurrent tasks in each
 * @param heap the heap size of each
 */
record ExecutorProcesses(int executors, int slots, ByteSize heap) {

    /** The rest is for the driver, for off-heap memory, and for the page cache. */
    private static final double SHARE_OF_MEMORY = 0.8;

    /** Returns the configured executors, reduced with a notice if the machine is too small. */
    static ExecutorProcesses of(Configuration configuration, int processors, ByteSize memory) {
        int cores = configuration.get(LauncherSettings.EXECUTOR_CORES);
        boolean isCounted = configuration.isSet(LauncherSettings.EXECUTOR_INSTANCES);
        int wanted =
                isCounted ? configuration.get(LauncherSettings.EXECUTOR_INSTANCES) : Math.max(1, processors / cores);
        ByteSize heap = configuration.get(LauncherSettings.EXECUTOR_MEMORY);
        int slots = Math.min(cores, processors);
        long room = (long) (memory.bytes() * SHARE_OF_MEMORY);
        ByteSize fitting = new ByteSize(Math.min(heap.bytes(), room));
        int executors = (int) Math.max(1, Math.min(wanted, Math.min(processors / slots, room / fitting.bytes())));
        ExecutorProcesses started = new ExecutorProcesses(executors, slots, fitting);
        ExecutorProcesses asked = new ExecutorProcesses(wanted, cores, heap);
        if (isCounted && !started.equals(asked)) {
            LoggerFactory.getLogger(ExecutorProcesses.class)
                    .warn(
                            "requested {}, but this machine has {} cores and {}: using {}. For more"
                                    + " machines, use a Spark cluster: see --master",
                            asked,
                            processors,
                            memory,
                            started);
        }
        return started;
    }

    @Override
    public String toString() {
        return executors + (executors == 1 ? " executor" : " executors") + " with " + slots
                + (slots == 1 ? " core" : " cores") + " and " + heap;
    }
}
