package io.evenkeel.internal.task;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.KeyChoice;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.spill.SpillContext;
import java.util.List;

/** Opens what a stage makes of shuffles, on the share of their rows that its task is to read. Confined to the task's thread. */
final class ReduceStepOpener {

    private final TaskRun task;
    private final ExecutorServices services;
    private final TaskDescription description;
    private final SpillContext spills;

    ReduceStepOpener(TaskRun task, ExecutorServices services, TaskDescription description, SpillContext spills) {
        this.task = task;
        this.services = services;
        this.description = description;
        this.spills = spills;
    }

    Records<Object> open(Step.ReduceStep step, int partition) throws Exception {
        ReduceInputs inputs = new ReduceInputs(task, services.chunks(), spills, services.combineBytes());
        List<ShufflePartitionSpec> shares = description.shares();
        if (step.operator() instanceof ReduceOperator.Aggregate
                && step.shuffles().size() == 2) {
            addCombinedInParts(inputs, step, shares.isEmpty() ? ShufflePartitionSpec.of(partition) : shares.get(0));
            return ReduceOpener.open(step.operator(), inputs);
        }
        for (int number = 0; number < step.shuffles().size(); number++) {
            ShuffleId shuffle = step.shuffles().get(number);
            inputs.add(
                    task.inputs(shuffle),
                    shuffle,
                    shares.isEmpty() ? ShufflePartitionSpec.of(partition) : shares.get(number));
        }
        KeyChoice choice = description.choice();
        if (choice != null) {
            inputs.filter(choice.keys(), choice.only());
        }
        boolean isOfParts = choice != null && choice.only();
        return ReduceOpener.open(isOfParts ? operatorOfParts(step.operator(), shares) : step.operator(), inputs);
    }

    /**
     * What is made of parts of the rows of keys that the sides which are cut are known to have. A side that is not cut is
     * whole in each task: whether a row of the other has a match shows there. Its own rows have one, in some task.
     */
    private static ReduceOperator operatorOfParts(ReduceOperator operator, List<ShufflePartitionSpec> shares) {
        JoinType type = ((ReduceOperator.Join) operator).type();
        boolean keepsLeft = type.keepsLeft() && shares.get(1).isWhole();
        boolean keepsRight = type.keepsRight() && shares.get(0).isWhole();
        if (keepsLeft && !shares.get(0).isWhole()) {
            return new ReduceOperator.Join(JoinType.LEFT_OUTER);
        } else if (keepsRight && !shares.get(1).isWhole()) {
            return new ReduceOperator.Join(JoinType.RIGHT_OUTER);
        }
        return new ReduceOperator.Join(JoinType.INNER);
    }

    /** Reads those reducers that were combined in parts from there, and the others from the rows. */
    private void addCombinedInParts(ReduceInputs inputs, Step.ReduceStep step, ShufflePartitionSpec share) {
        ShuffleId rows = step.shuffles().get(0);
        ShuffleId parts = step.shuffles().get(1);
        List<MapStatus> combined = task.inputs(parts);
        int from = share.first();
        for (int reducer = from; reducer < share.end(); reducer++) {
            int at = reducer;
            if (combined.stream().anyMatch(status -> !status.sizes().isEmpty(at))) {
                if (from < reducer) {
                    inputs.add(task.inputs(rows), rows, new ShufflePartitionSpec(from, reducer, 0, 1));
                }
                inputs.add(combined, parts, ShufflePartitionSpec.of(reducer));
                from = reducer + 1;
            }
        }
        if (from < share.end()) {
            inputs.add(task.inputs(rows), rows, new ShufflePartitionSpec(from, share.end(), 0, 1));
        }
    }
}
