package io.evenkeel.internal.exec.operator;

/** How much of the partitioning is observable in an action's combined results. */
public enum PartitionVisibility {
    /** Only the order of partitions: there may be more or fewer than planned. */
    NONE,
    /** Their boundaries: a hot partition may be split, but partitions are never merged or planned differently. */
    BOUNDARIES,
    /** Their count, as with one file per partition: there may be more than planned, unless the user set the count. */
    COUNT,
    /** Their indexes: partition {@code i} must be the one that was planned. */
    NUMBERS
}
