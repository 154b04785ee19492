package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import java.util.Set;

/** The preferred locations of tasks: the executors that cache their partitions. Called on the scheduler's thread. */
@FunctionalInterface
public interface TaskLocality {

    /** No task has a preferred location. */
    TaskLocality ANYWHERE = (stage, partition) -> Set.of();

    /** Returns the executors that cache a task's input; empty if there are none, or no others. */
    Set<ExecutorId> of(StageId stage, TaskReadSpec task);
}
