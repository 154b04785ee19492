package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The id of a shuffle between stages, numbered from 0 within a session. Immutable.
 *
 * <p>If some reduce partitions are partially aggregated by separate tasks first, their partial results form a second
 * shuffle, whose id is derived from that of the first.
 */
public record ShuffleId(int value) implements Comparable<ShuffleId>, Serializable {

    private static final int OF_PARTS = 1 << 30;

    /** Rejects negative values. */
    public ShuffleId {
        if (value < 0) {
            throw new IllegalArgumentException("shuffle must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(ShuffleId other) {
        return Integer.compare(value, other.value);
    }

    /** Returns the id of the shuffle that holds the partial aggregates of this shuffle's split reduce partitions. */
    public ShuffleId ofParts() {
        return new ShuffleId(value | OF_PARTS);
    }

    /** Returns whether this id was derived from another by {@link #ofParts}. */
    public boolean isOfParts() {
        return (value & OF_PARTS) != 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ShuffleId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return isOfParts() ? "parts of shuffle " + (value & ~OF_PARTS) : "shuffle " + value;
    }
}
