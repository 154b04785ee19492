package io.evenkeel.internal.task;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.TaskAttemptId;
import java.io.Serializable;
import java.util.Optional;

/**
 * How many of a task's input rows were processed in column batches, and how many one at a time. Immutable.
 *
 * @param cached how many of all these were read from cached partitions
 */
public record RowCounts(long vectorized, long rowWise, long cached) implements Serializable {

    /** The counts of an attempt that read nothing, or failed. */
    public static final RowCounts NONE = new RowCounts(0, 0, 0);

    /** Returns the event that reports these counts; empty if there were no rows. */
    public Optional<EngineEvent> event(TaskAttemptId task) {
        return vectorized + rowWise == 0
                ? Optional.empty()
                : Optional.of(new EngineEvent.TaskRowsCounted(task, vectorized, rowWise));
    }
}
