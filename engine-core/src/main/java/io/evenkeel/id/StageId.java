package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The id of a stage, which is the narrow operators between two shuffle boundaries. Stages are numbered from 0 within a
 * session. Immutable.
 */
public record StageId(int value) implements Comparable<StageId>, Serializable {

    /** Rejects negative values. */
    public StageId {
        if (value < 0) {
            throw new IllegalArgumentException("stage must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(StageId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StageId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "stage " + value;
    }
}
