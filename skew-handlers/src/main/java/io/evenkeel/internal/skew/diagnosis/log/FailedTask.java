package io.evenkeel.internal.skew.diagnosis.log;

/**
 * A task attempt that failed, with its error.
 *
 * @param problem class and first line of the error
 * @param bytes what it had read when it died; 0 if the log lacks it
 * @param outOfMemory whether the error is a shortage of memory
 */
public record FailedTask(
        int index, int attempt, String problem, long bytes, long records, boolean outOfMemory, ErrorText error) {

    /** Returns whether the RAPIDS plugin ran out of the memory of its GPU. */
    public boolean outOfGpuMemory() {
        return outOfMemory && error.rootCause().contains("GPU OutOfMemory");
    }
}
