package io.evenkeel.id;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The id of a plan node, numbered from 0 within a session. Immutable. */
public record NodeId(int value) implements Comparable<NodeId>, Serializable {

    /** Rejects negative values. */
    public NodeId {
        if (value < 0) {
            throw new IllegalArgumentException("node must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId that && value == that.value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    @Override
    public String toString() {
        return "node " + value;
    }
}
