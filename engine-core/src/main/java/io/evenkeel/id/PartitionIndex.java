package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The index of a partition in its dataset, from 0. Immutable. */
public record PartitionIndex(int value) implements Comparable<PartitionIndex>, Serializable {

    /** Rejects negative values. */
    public PartitionIndex {
        if (value < 0) {
            throw new IllegalArgumentException("partition must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(PartitionIndex other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartitionIndex that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "partition " + value;
    }
}
