package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The number of a stage attempt. A stage that lost map outputs reruns under the next number. Immutable. */
public record StageAttempt(int value) implements Comparable<StageAttempt>, Serializable {

    /** Rejects negative values. */
    public StageAttempt {
        if (value < 0) {
            throw new IllegalArgumentException("stage attempt must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(StageAttempt other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StageAttempt that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "stage attempt " + value;
    }
}
