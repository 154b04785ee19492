package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.List;

/**
 * How the rows of a stage came to its tasks.
 *
 * @param number the number that was requested; 0 if the log lacks it
 * @param keys columns or expressions by which a shuffle divided them; empty without any
 */
public record Partitioning(PartitionedBy by, int number, List<String> keys) {

    static final Partitioning UNKNOWN = new Partitioning(PartitionedBy.UNKNOWN, 0, List.of());

    /** Copies the keys. */
    public Partitioning {
        keys = List.copyOf(keys);
    }
}
