package io.evenkeel.internal.task;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.id.CachePiece;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition of a step, and how a task reads it. Immutable.
 *
 * @param read null if the partition is computed whole, as planned
 */
public record TaskInput(Step.Place place, @Nullable TaskReadSpec read) {

    /** Returns the input from which a task's rows come. */
    static TaskInput root(StageProgram program, TaskReadSpec task) {
        return new TaskInput(program.root(task.partition()), task.isPlain() ? null : task);
    }

    /** Returns everything that a task may open, as {@link StepOpener} would. */
    public static Set<TaskInput> all(StageProgram program, TaskReadSpec task) {
        Set<TaskInput> found = new LinkedHashSet<>();
        Deque<TaskInput> open = new ArrayDeque<>();
        open.push(root(program, task.withNested(Map.of())));
        while (!open.isEmpty()) {
            TaskInput input = open.pop();
            Step step = program.steps().get(input.place.step());
            List<TaskInput> next = input.parts(step, task);
            if (next.isEmpty() && found.add(input) && !input.isRedirectedMerge(step)) {
                TaskReadSpec below = step instanceof Step.MergeStep ? null : input.read;
                next = step.reads(input.place.partition()).stream()
                        .map(place -> new TaskInput(place, below))
                        .toList();
            }
            for (int i = next.size() - 1; i >= 0; i--) {
                open.push(next.get(i));
            }
        }
        return found;
    }

    /** Returns the reads that make up this partition of a nested site; empty if it is opened directly. */
    List<TaskInput> parts(Step step, TaskReadSpec task) {
        return read != null || task.nested().isEmpty()
                ? List.of()
                : task.nestedAt(step.node(), place.partition()).stream()
                        .map(part -> new TaskInput(place, part))
                        .toList();
    }

    private boolean isRedirectedMerge(Step step) {
        return step instanceof Step.MergeStep && redirect() != null;
    }

    public @Nullable Redirect redirect() {
        return read == null ? null : read.redirect();
    }

    public @Nullable CachePiece piece() {
        return read == null ? null : read.piece();
    }

    /** Returns the shuffles that the step of this input reads; empty if it reads none. */
    public List<ShuffleId> shuffles(Step step) {
        Redirect redirect = redirect();
        if (redirect != null && (step instanceof Step.ReduceStep || step instanceof Step.MergeStep)) {
            return redirect.shuffles();
        }
        return step instanceof Step.ReduceStep reduce ? reduce.shuffles() : List.of();
    }

    /** Returns what is read of the shuffle with an index among {@link #shuffles}. */
    public ShufflePartitionSpec share(int input) {
        return read == null || read.shares().isEmpty()
                ? ShufflePartitionSpec.of(place.partition())
                : read.shares().get(input);
    }

    /** Returns the block that holds these rows of a cached dataset. */
    public BlockId.DatasetBlock block(NodeId dataset) {
        return new BlockId.DatasetBlock(dataset, new PartitionIndex(place.partition()), piece());
    }
}
