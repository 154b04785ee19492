package io.evenkeel.kafka;

import java.io.Serializable;

/**
 * Offsets of a partition that are read. Not each of them has a record. Immutable.
 *
 * @param start the first one
 * @param end after the last one
 */
record OffsetRange(TopicPart part, long start, long end) implements Serializable {

    OffsetRange {
        if (start < 0 || end < start) {
            throw new IllegalArgumentException("offsets from " + start + " to " + end);
        }
    }

    long length() {
        return end - start;
    }

    boolean isEmpty() {
        return start == end;
    }
}
