package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The index of a map task in its stage, from 0. It equals the index of the partition that the task computed. Immutable.
 */
public record MapIndex(int value) implements Comparable<MapIndex>, Serializable {

    /** Rejects negative values. */
    public MapIndex {
        if (value < 0) {
            throw new IllegalArgumentException("map must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(MapIndex other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MapIndex that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "map " + value;
    }
}
