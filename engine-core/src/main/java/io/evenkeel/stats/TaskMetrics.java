package io.evenkeel.stats;

import java.io.Serializable;

/**
 * The metrics of one task. Shuffle and spill sizes are bytes on disk. Immutable.
 *
 * @param times the breakdown of the task's time
 * @param resultBytes the size of the result that a task of the result stage sent to the driver
 * @param shuffleChunksRead the number of map output chunks read
 * @param fetchNanos the time spent waiting for map outputs (fetch wait time)
 * @param shuffleWriteNanos the time that a map task spent sorting, merging and writing its output after its last row
 */
public record TaskMetrics(
        TaskTimes times,
        long recordsRead,
        long bytesRead,
        long recordsWritten,
        long bytesWritten,
        long shuffleRecordsWritten,
        long shuffleBytesWritten,
        long shuffleRecordsRead,
        long shuffleBytesRead,
        long spills,
        long spilledRecords,
        long spilledBytes,
        long malformedInputs,
        long peakExecutionBytes,
        long resultBytes,
        long shuffleChunksRead,
        long fetchNanos,
        long shuffleWriteNanos)
        implements Serializable {

    /** Returns metrics that are all zero. */
    public static TaskMetrics none() {
        return new TaskCounters().snapshot(0);
    }

    /** Returns the run time, excluding task deserialization. */
    public long runNanos() {
        return times.runNanos();
    }

    public TaskMetrics plus(TaskMetrics other) {
        return new TaskMetrics(
                times.plus(other.times),
                recordsRead + other.recordsRead,
                bytesRead + other.bytesRead,
                recordsWritten + other.recordsWritten,
                bytesWritten + other.bytesWritten,
                shuffleRecordsWritten + other.shuffleRecordsWritten,
                shuffleBytesWritten + other.shuffleBytesWritten,
                shuffleRecordsRead + other.shuffleRecordsRead,
                shuffleBytesRead + other.shuffleBytesRead,
                spills + other.spills,
                spilledRecords + other.spilledRecords,
                spilledBytes + other.spilledBytes,
                malformedInputs + other.malformedInputs,
                Math.max(peakExecutionBytes, other.peakExecutionBytes),
                resultBytes + other.resultBytes,
                shuffleChunksRead + other.shuffleChunksRead,
                fetchNanos + other.fetchNanos,
                shuffleWriteNanos + other.shuffleWriteNanos);
    }
}
