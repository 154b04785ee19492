package io.evenkeel.internal.skew.diagnosis.log;

/** A metric that a log records for every task; times are milliseconds. */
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
    /** The peak execution memory of joins, sorts and aggregations; 0 before Spark 3. */
    PEAK_MEMORY_BYTES,
    /** Time before the task's own code: loading classes and the program. */
    LOAD_MILLIS,
    /** The output rows of the task's join or explode with the largest output; 0 if the log lacks it. */
    MADE_RECORDS,
    /** The output rows of the task's filter with the largest output; 0 if the log lacks it. */
    KEPT_RECORDS,
    /** CPU time of the task's thread, without that of Python workers; 0 before Spark 2.1. */
    CPU_NANOS,
    /** This and the following measures are read only if details are requested. */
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
