package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;

/**
 * The services of a task that an aggregation uses.
 *
 * @param checkCancelled throws if the task has been cancelled
 */
public record AggregationContext(CodecRegistry codecs, SpillContext spills, Runnable checkCancelled) {

    /** Returns the services of a running task. */
    public static AggregationContext of(TaskContext task, SpillContext spills) {
        return new AggregationContext(task.codecs(), spills, task::checkCancelled);
    }
}
