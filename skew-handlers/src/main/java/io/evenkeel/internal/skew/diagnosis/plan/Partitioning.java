package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.List;

/**
 * The partitioning of a stage's input.
 *
 * @param number the requested partition count; 0 if the log lacks it
 * @param keys the columns or expressions that a shuffle partitioned by; empty if there are none
 */
public record Partitioning(PartitionedBy by, int number, List<String> keys) {

    static final Partitioning UNKNOWN = new Partitioning(PartitionedBy.UNKNOWN, 0, List.of());

    /** Copies the keys. */
    public Partitioning {
        keys = List.copyOf(keys);
    }
}
