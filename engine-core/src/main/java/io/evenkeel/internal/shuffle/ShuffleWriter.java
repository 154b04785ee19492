package io.evenkeel.internal.shuffle;

import java.io.IOException;

/**
 * Writes serialised batches: the output of one attempt of one map task. Ends exactly once, by {@link #commit} or {@link #abort}.
 *
 * <p>Confined to the task's thread.
 */
public interface ShuffleWriter extends ShuffleRecords {
    /** Makes the output readable as a whole: data written and closed first, then the index by atomic rename. */
    MapOutput commit() throws IOException;

    /** Drops everything this attempt wrote. Failures on the way are added to {@code cause} as suppressed. Idempotent. */
    void abort(Throwable cause);
}
