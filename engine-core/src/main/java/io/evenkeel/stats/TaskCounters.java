package io.evenkeel.stats;

/**
 * The mutable metrics of a running task. Confined to the task's thread, and published through {@link #snapshot}.
 * Another thread may take a snapshot concurrently, in which each number may be slightly stale.
 */
public final class TaskCounters {

    private long recordsRead;
    private long bytesRead;
    private long recordsWritten;
    private long bytesWritten;
    private long shuffleRecordsWritten;
    private long shuffleBytesWritten;
    private long shuffleRecordsRead;
    private long shuffleBytesRead;
    private long spills;
    private long spilledBytes;
    private long spilledRecords;
    private long malformedInputs;
    private long peakExecutionBytes;
    private long resultBytes;
    private long shuffleChunksRead;
    private long fetchNanos;
    private long shuffleWriteNanos;

    public void addRead(long records, long bytes) {
        recordsRead += records;
        bytesRead += bytes;
    }

    public void addWritten(long records, long bytes) {
        recordsWritten += records;
        bytesWritten += bytes;
    }

    public void addShuffleWritten(long records, long bytes) {
        shuffleRecordsWritten += records;
        shuffleBytesWritten += bytes;
    }

    public void addShuffleRead(long records, long bytes) {
        shuffleRecordsRead += records;
        shuffleBytesRead += bytes;
    }

    /** Records one spill to disk. */
    public void addSpill(long records, long bytes) {
        spills++;
        spilledRecords += records;
        spilledBytes += bytes;
    }

    /** Records malformed input, such as invalid UTF-8 that was replaced. */
    public void addMalformedInputs(long count) {
        malformedInputs += count;
    }

    public void notePeakExecutionBytes(long bytes) {
        peakExecutionBytes = Math.max(peakExecutionBytes, bytes);
    }

    /** Records the size of the result sent to the driver. */
    public void addResult(long bytes) {
        resultBytes += bytes;
    }

    /** Records the fetch of one chunk of a map output, and the time spent waiting for it. */
    public void addFetch(long nanos) {
        shuffleChunksRead++;
        fetchNanos += nanos;
    }

    /** Records time spent finishing a map output. */
    public void addShuffleWriteTime(long nanos) {
        shuffleWriteNanos += nanos;
    }

    /** Returns the metrics so far, for a task of which only the run time was measured. */
    public TaskMetrics snapshot(long runNanos) {
        return snapshot(TaskTimes.ofRun(runNanos));
    }

    /** Returns the metrics so far. */
    public TaskMetrics snapshot(TaskTimes times) {
        return new TaskMetrics(
                times,
                recordsRead,
                bytesRead,
                recordsWritten,
                bytesWritten,
                shuffleRecordsWritten,
                shuffleBytesWritten,
                shuffleRecordsRead,
                shuffleBytesRead,
                spills,
                spilledRecords,
                spilledBytes,
                malformedInputs,
                peakExecutionBytes,
                resultBytes,
                shuffleChunksRead,
                fetchNanos,
                shuffleWriteNanos);
    }
}
