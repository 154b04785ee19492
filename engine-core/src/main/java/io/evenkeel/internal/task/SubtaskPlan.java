package io.evenkeel.internal.task;

import io.evenkeel.internal.exec.aggregate.MergeableAction;
import io.evenkeel.internal.exec.exchange.NullKeys;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.join.BroadcastJoinOperator;
import io.evenkeel.internal.exec.join.RuntimeFilterOperator;
import io.evenkeel.internal.exec.operator.BuiltInAction;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.straggler.StatelessCode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a stage's program that subtasks run, downstream of a split point. Immutable.
 *
 * @param steps the steps of the operators that they run, in order
 * @param runsOutput whether they also run the stage's output; otherwise they return rows to the task
 * @param waits whether a function that they run may wait
 * @param copiesRows whether a function may reuse the rows that they return
 */
record SubtaskPlan(List<Integer> steps, boolean runsOutput, boolean waits, boolean copiesRows) implements Serializable {

    /**
     * Returns the longest part that is proven safe; empty if there is none.
     *
     * @param program a copy whose functions have not run
     * @param candidates the row-wise steps directly downstream of the split point
     * @param endsInOutput whether the stage's output follows the last of them
     */
    static Optional<SubtaskPlan> of(
            StageProgram program, List<Integer> candidates, boolean endsInOutput, boolean trustsFunctions) {
        int first = candidates.isEmpty() ? program.steps().size() : candidates.get(0);
        if (!mayPause(program, first) || !mayReadAhead(program, first)) {
            return Optional.empty();
        }
        StatelessCode code = new StatelessCode(trustsFunctions);
        List<Integer> stateless = candidates.stream()
                .takeWhile(step -> code.accepts(operator(program, step)))
                .toList();
        boolean runsOutput = endsInOutput && stateless.size() == candidates.size() && accepts(code, program.output());
        // A mapMulti may emit one object repeatedly, and copies of its rows would lose the identity of their parts.
        List<Integer> steps = stateless.stream()
                .takeWhile(
                        step -> runsOutput || trustsFunctions || !(operator(program, step) instanceof MapMultiOperator))
                .toList();
        boolean hasWork =
                runsOutput || steps.stream().anyMatch(step -> !(operator(program, step) instanceof NameOperator));
        if (!hasWork || (!trustsFunctions && isObservable(program, first, steps, runsOutput, code.waits()))) {
            return Optional.empty();
        }
        return Optional.of(new SubtaskPlan(steps, runsOutput, code.waits(), trustsFunctions));
    }

    @SuppressWarnings("unchecked") // rows have the user's declared types
    static Operator<Object, Object> operator(StageProgram program, int step) {
        return (Operator<Object, Object>) ((Step.PipeStep) program.steps().get(step)).operator();
    }

    /** A paused {@code mapMulti} retains the rest of its rows, which may be many, or one reused object. */
    private static boolean mayPause(StageProgram program, int first) {
        return program.steps().subList(0, first).stream()
                .noneMatch(step -> step instanceof Step.PipeStep pipe && pipe.operator() instanceof MapMultiOperator);
    }

    /** Subtasks read ahead. Accumulators would show that if the consumer stopped early, and a sample would lose its position. */
    private static boolean mayReadAhead(StageProgram program, int first) {
        for (Step step : program.steps().subList(first, program.steps().size())) {
            if (step instanceof Step.PipeStep pipe
                    && (pipe.operator() instanceof RandomOperator || !readsAllRows(pipe.operator()))) {
                return false;
            } else if (step instanceof Step.MergeStep merge
                    && !(merge.operator() instanceof MergeOperator.Coalesce
                            || merge.operator() instanceof MergeOperator.ReduceInPlace)) {
                return false;
            }
        }
        return !(program.output() instanceof StageOutput.ToAnswer answer)
                || answer.action() instanceof MergeableAction
                || answer.action().sight() != PartitionVisibility.NUMBERS;
    }

    private static boolean readsAllRows(Operator<?, ?> operator) {
        return operator.isRowByRow()
                || operator instanceof NumberOperator
                || operator instanceof BroadcastJoinOperator
                || operator instanceof RuntimeFilterOperator;
    }

    private static boolean accepts(StatelessCode code, StageOutput output) {
        if (output instanceof StageOutput.ToShuffle shuffle) {
            boolean isByKey = shuffle.rule() instanceof PartitionRule.ByHash hash && hash.nullKeys() != NullKeys.SPREAD;
            return isByKey
                    && code.acceptsCombiner(shuffle.combiner())
                    && code.acceptsFunction(shuffle.key())
                    && code.acceptsFunction(shuffle.value());
        }
        return output instanceof StageOutput.ToAnswer answer
                && answer.action() instanceof MergeableAction<?, ?> action
                && code.acceptsCombiner(action.combiner())
                && code.acceptsFunction(action.function());
    }

    /**
     * Returns whether an opaque function of the stage could notice the subtasks. It may read an accumulator that they add to, or
     * be throttled by their waiting. Two of them around the subtasks may share state about the current row.
     */
    private static boolean isObservable(
            StageProgram program, int first, List<Integer> steps, boolean runsOutput, boolean waits) {
        Set<AccumulatorId> updated = new HashSet<>();
        steps.forEach(step -> updated.addAll(accumulators(program.steps().get(step))));
        updated.addAll(runsOutput ? accumulators(program.output()) : Set.of());
        List<Serializable> opaque = new ArrayList<>();
        boolean isUpstream = false;
        boolean isDownstream = false;
        for (int step = 0; step < program.steps().size(); step++) {
            if (!steps.contains(step) && isOpaque(program.steps().get(step))) {
                opaque.add(program.steps().get(step));
                isUpstream |= step < first;
                isDownstream |= step >= first;
            }
        }
        if (!runsOutput && isOpaque(program.output())) {
            opaque.add(program.output());
            isDownstream = true;
        }
        return (isUpstream && isDownstream)
                || (waits && !opaque.isEmpty())
                || (!updated.isEmpty()
                        && opaque.stream().anyMatch(part -> !Collections.disjoint(updated, accumulators(part))));
    }

    private static boolean isOpaque(Step step) {
        if (step instanceof Step.PipeStep pipe) {
            Operator<?, ?> operator = pipe.operator();
            return !(operator.isBuiltInPure()
                    || operator instanceof NumberOperator
                    || new StatelessCode(false).accepts(operator));
        }
        return step instanceof Step.MergeStep merge && merge.operator() instanceof MergeOperator.ZipPartitions;
    }

    /** Combiners are left out: values are combined in no promised order. Actions that write files call no function of a row. */
    private static boolean isOpaque(StageOutput output) {
        StatelessCode code = new StatelessCode(false);
        if (output instanceof StageOutput.ToShuffle shuffle) {
            return !code.acceptsFunction(shuffle.key()) || !code.acceptsFunction(shuffle.value());
        }
        PartitionAction<?, ?> action = ((StageOutput.ToAnswer) output).action();
        return action instanceof MergeableAction<?, ?> mergeable
                ? !code.acceptsFunction(mergeable.function())
                : !(action instanceof BuiltInAction || action.sight() == PartitionVisibility.COUNT);
    }

    private static Set<AccumulatorId> accumulators(Serializable part) {
        Set<AccumulatorId> found = new HashSet<>();
        JavaBytes.write(part, accumulator -> found.add(accumulator.identity()));
        return found;
    }
}
