package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.operator.FailureReport;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;
import java.util.function.Consumer;

/**
 * The services of a task that an aggregation uses.
 *
 * @param checkCancelled throws if the task has been cancelled
 * @param onFailedRow see {@link FailureReport#failedAt}
 */
public record AggregationContext(
        CodecRegistry codecs, SpillContext spills, Runnable checkCancelled, Consumer<Object> onFailedRow) {

    /** Returns the services of a running task. */
    public static AggregationContext of(TaskContext task, SpillContext spills) {
        return new AggregationContext(task.codecs(), spills, task::checkCancelled, FailureReport.of(task)::failedAt);
    }
}
