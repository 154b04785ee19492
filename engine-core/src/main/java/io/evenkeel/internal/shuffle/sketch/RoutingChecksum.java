package io.evenkeel.internal.shuffle.sketch;

import io.evenkeel.internal.codec.StructuralHash;

/**
 * A map task's checksum of the rows whose values decide their reducers. It does not depend on the order of the rows.
 *
 * <p>Rows without a deterministic order are distributed by their values, so that a recomputed task distributes them in the same
 * way. But a value may itself depend on an order, as a sum of doubles or a collected list does, and its row then moves. The
 * driver sees that by the checksum, and discards what was computed from the earlier output (SPARK-51756).
 */
@FunctionalInterface
public interface RoutingChecksum {

    /** Returns the checksum of a task's context; one that is ignored if the task has none. */
    static RoutingChecksum of(Object context) {
        return context instanceof RoutingChecksum checksum ? checksum : term -> {};
    }

    /** Adds a term. The checksum is the sum of its terms, so those of the splits of a partition add up. */
    void addToChecksum(long term);

    /** Adds a row. */
    default void addRouted(long keyHash, long valueHash) {
        addToChecksum(StructuralHash.finish(31 * keyHash + valueHash));
    }
}
