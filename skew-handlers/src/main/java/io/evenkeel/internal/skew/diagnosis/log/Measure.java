package io.evenkeel.internal.skew.diagnosis.log;

/** A number that a log gives for every task; times are milliseconds. */
public enum Measure {
    LAUNCHED,
    FINISHED,
    RUN_MILLIS,
    GC_MILLIS,
    FETCH_WAIT_MILLIS,
    INPUT_BYTES,
    INPUT_RECORDS,
    SHUFFLE_READ_BYTES,
    SHUFFLE_READ_RECORDS,
    SHUFFLE_WRITE_BYTES,
    SHUFFLE_WRITE_RECORDS,
    OUTPUT_BYTES,
    OUTPUT_RECORDS,
    MEMORY_SPILL_BYTES,
    DISK_SPILL_BYTES,
    /** The most that joins, sorts and aggregations held at once; 0 before Spark 3. */
    PEAK_MEMORY_BYTES,
    /** Time before the task's own code: loading classes and the program. */
    LOAD_MILLIS,
    /** Of the join or explode in the task that put out most; 0 where the log lacks it. */
    MADE_RECORDS,
    /** Of the filter in the task that let most through; 0 where the log lacks it. */
    KEPT_RECORDS,
    /** CPU time of the task's thread, without that of Python workers; 0 before Spark 2.1. */
    CPU_NANOS,
    /** From here on only where details are read. */
    TASK_ID,
    LOAD_CPU_NANOS,
    RESULT_BYTES,
    RESULT_MILLIS,
    /** When the driver began to fetch the result; 0 if it came with the end of the task. */
    RESULT_FETCHED,
    LOCAL_BLOCKS,
    REMOTE_BLOCKS,
    REMOTE_BYTES,
    SHUFFLE_WRITE_NANOS
}
