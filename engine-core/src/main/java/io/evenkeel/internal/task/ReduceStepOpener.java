package io.evenkeel.internal.task;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.window.GroupSplit;
import io.evenkeel.internal.exec.window.IsolatedKeys;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.spill.SpillContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens a reduce operator on the share of the shuffled rows that its task is to read. Confined to the task's thread. */
final class ReduceStepOpener {

    private final TaskRun task;
    private final ExecutorServices services;
    private final SpillContext spills;

    ReduceStepOpener(TaskRun task, ExecutorServices services, SpillContext spills) {
        this.task = task;
        this.services = services;
        this.spills = spills;
    }

    ReduceInputs inputs(Step step, TaskInput input) {
        return inputs(step, input, null);
    }

    private ReduceInputs inputs(Step step, TaskInput input, @Nullable ReadAhead readAhead) {
        ReduceInputs inputs =
                new ReduceInputs(task, services.columnRules(), services.chunks(), spills, services.combineBytes());
        if (step instanceof Step.ReduceStep reduce && reduce.hasSubpartitions()) {
            inputs.orderGroupsByPartitionHash();
        }
        List<ShuffleId> shuffles = input.shuffles(step);
        for (int number = 0; number < shuffles.size(); number++) {
            inputs.add(task.inputs(shuffles.get(number)), shuffles.get(number), input.share(number), readAhead);
        }
        return inputs;
    }

    Records<Object> open(ReduceOperator operator, Step step, TaskInput input) throws Exception {
        Redirect redirect = input.redirect();
        HotPart part = redirect == null ? null : redirect.part();
        boolean hasSerialPart = operator instanceof ReduceOperator.Group
                || operator instanceof ReduceOperator.Cogroup
                || (operator instanceof ReduceOperator.Aggregate && (redirect == null || redirect.isolatesKeys()));
        ReduceInputs inputs = inputs(
                step,
                input,
                hasSerialPart ? new SubtaskReadAhead(task, services, spills.memory(), part != null) : null);
        if (redirect != null && part != null) {
            Redistribution redistribution = operator.redistribution().orElseThrow();
            if (!redirect.isolatesKeys()) {
                return redistribution.finish(inputs, part);
            }
            IsolatedKeys lane = new IsolatedKeys(inputs, part);
            return redistribution instanceof GroupSplit groups && lane.isOfHotKey()
                    ? groups.ofOneKey(lane.inputs())
                    : ReduceOpener.open(operator, lane.inputs());
        }
        boolean isSingleKey = redirect != null && redirect.isSingleKey();
        return ReduceOpener.open(isSingleKey ? ofSingleKey((ReduceOperator.Join) operator, input) : operator, inputs);
    }

    /**
     * Returns the join for parts of one key, which every side that is read in parts is known to have. All rows of the opposite
     * side therefore have a match in some task. Whether the rows of a split side have one shows in each task, if the opposite side
     * is whole.
     */
    private static ReduceOperator ofSingleKey(ReduceOperator.Join join, TaskInput input) {
        boolean keepsLeft = join.type().keepsLeft() && input.share(1).isWhole();
        boolean keepsRight = join.type().keepsRight() && input.share(0).isWhole();
        if (keepsLeft && keepsRight) {
            return join;
        }
        JoinType type = keepsLeft ? JoinType.LEFT_OUTER : keepsRight ? JoinType.RIGHT_OUTER : JoinType.INNER;
        return new ReduceOperator.Join(type, join.isPartial());
    }
}
