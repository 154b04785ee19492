package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The id of a job, which an action runs. Jobs are numbered from 0 within a session. Immutable. */
public record JobId(int value) implements Comparable<JobId>, Serializable {

    /** Rejects negative values. */
    public JobId {
        if (value < 0) {
            throw new IllegalArgumentException("job must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(JobId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JobId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "job " + value;
    }
}
