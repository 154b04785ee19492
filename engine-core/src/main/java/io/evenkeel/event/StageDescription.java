package io.evenkeel.event;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import java.util.List;
import java.util.Optional;

/**
 * A description of a stage before it runs. Immutable.
 *
 * @param name the stage's last operation and its call site
 * @param tasks the number of tasks, one per partition
 * @param parents the stages whose shuffle output it reads
 * @param operators the plan nodes that its tasks compute, the last one first
 * @param output the shuffle that it writes; empty for a job's result stage
 */
public record StageDescription(
        StageId id,
        String name,
        int tasks,
        List<StageId> parents,
        List<OperatorDescription> operators,
        Optional<ShuffleId> output) {

    /** Copies the lists. */
    public StageDescription {
        parents = List.copyOf(parents);
        operators = List.copyOf(operators);
    }
}
