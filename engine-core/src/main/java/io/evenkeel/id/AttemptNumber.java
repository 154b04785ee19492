package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The number of a task attempt, from 0 within its stage attempt and partition. Immutable. */
public record AttemptNumber(int value) implements Comparable<AttemptNumber>, Serializable {

    /** Rejects negative values. */
    public AttemptNumber {
        if (value < 0) {
            throw new IllegalArgumentException("attempt must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(AttemptNumber other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AttemptNumber that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "attempt " + value;
    }
}
