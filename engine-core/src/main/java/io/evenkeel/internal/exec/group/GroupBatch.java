package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.vector.Batch;

/**
 * Consecutive groups whose values together fit into one batch. Valid until its source is used again.
 *
 * @param keys one for each group
 * @param starts the position of each group's first value, followed by the number of values
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record GroupBatch(Batch keys, Batch values, int[] starts) {
    public int groups() {
        return starts.length - 1;
    }
}
