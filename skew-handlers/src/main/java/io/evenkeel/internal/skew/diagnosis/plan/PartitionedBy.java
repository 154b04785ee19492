package io.evenkeel.internal.skew.diagnosis.plan;

/** The factor that determined how many tasks a stage has. */
public enum PartitionedBy {
    /** {@code spark.sql.shuffle.partitions}. */
    SETTING,
    /** Adaptive execution, which merged small partitions of a shuffle. */
    ADAPTIVE,
    /** A number in the program: {@code repartition(n)}, or the argument of an operator on RDDs. */
    PROGRAM,
    /** {@code coalesce(n)}, which also makes few tasks run all upstream operators. */
    COALESCE,
    /** The operator needs all rows in one task. */
    SINGLE,
    /** The input file splits. */
    FILES,
    /** A table that is read through JDBC. */
    JDBC,
    /** Data that the program generated, or another source. */
    SOURCE,
    /** The partitions of a persisted dataset. */
    CACHE,
    /** The log does not show it. */
    UNKNOWN
}
