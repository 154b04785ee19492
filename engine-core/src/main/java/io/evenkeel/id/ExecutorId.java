package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The name of an executor. It is unique within the session and never reused. Immutable. */
public record ExecutorId(String value) implements Comparable<ExecutorId>, Serializable {

    /** Rejects an empty name. */
    public ExecutorId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("executor id must not be empty");
        }
    }

    @Override
    public int compareTo(ExecutorId other) {
        return value.compareTo(other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ExecutorId that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return "executor " + value;
    }
}
