package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.event.OperatorDescription;
import io.evenkeel.internal.task.StageProgram;
import java.util.List;

/**
 * A stage as the scheduler sees it, and what its tasks do. Immutable.
 *
 * @param spec tasks, inputs and determinism
 * @param program what every task runs
 * @param operators the same for display: the plan's nodes, the last one first
 */
public record PlannedStage(StageSpec spec, StageProgram program, List<OperatorDescription> operators) {

    /** Copies the operators. */
    public PlannedStage {
        operators = List.copyOf(operators);
    }

    /** Returns whether it has tasks only if partitions turn out to be hot. Listeners learn of it when it starts. */
    public boolean isAhead() {
        return spec instanceof ShuffleMapStage map && map.output().isOfParts();
    }
}
