package io.evenkeel.stats;

import java.io.Serializable;

/**
 * The breakdown of one task's time. Immutable.
 *
 * @param deserializeNanos the time spent deserializing the stage's code, before the run
 * @param deserializeCpuNanos the CPU time of deserialization; 0 if the JVM does not measure it
 * @param runNanos the time from the end of deserialization to the end of the task
 * @param cpuNanos the CPU time of the run on the task's own thread; 0 if the JVM does not measure it
 * @param resultNanos the part of the run spent serializing the result
 * @param gcMillis the JVM's garbage collection time during the task, whichever task caused it
 */
public record TaskTimes(
        long deserializeNanos, long deserializeCpuNanos, long runNanos, long cpuNanos, long resultNanos, long gcMillis)
        implements Serializable {

    /** Returns the times of a task of which only the run time was measured. */
    public static TaskTimes ofRun(long runNanos) {
        return new TaskTimes(0, 0, runNanos, 0, 0, 0);
    }

    public TaskTimes plus(TaskTimes other) {
        return new TaskTimes(
                deserializeNanos + other.deserializeNanos,
                deserializeCpuNanos + other.deserializeCpuNanos,
                runNanos + other.runNanos,
                cpuNanos + other.cpuNanos,
                resultNanos + other.resultNanos,
                gcMillis + other.gcMillis);
    }
}
