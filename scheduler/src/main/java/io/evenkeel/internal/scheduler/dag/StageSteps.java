package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.optimizer.WriteSubpartitions;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanFold;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.internal.task.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of a plan between two exchanges as the steps of a stage's program, and the shuffles that they read. Unions of
 * unions are one step. Immutable when made.
 */
final class StageSteps extends PlanFold<Integer> {

    private final PlanNode last;
    private final ExternalCache kept;
    private final WriteSubpartitions subpartitions;
    private final List<Step> steps = new ArrayList<>();
    private final Set<ShuffleId> read = new LinkedHashSet<>();

    private StageSteps(PlanNode last, ExternalCache kept, WriteSubpartitions subpartitions) {
        this.subpartitions = subpartitions;
        this.last = last;
        this.kept = kept;
    }

    /**
     * Returns the steps from the exchanges that are read up to a node.
     *
     * @param kept the datasets that another engine caches
     */
    static StageSteps upTo(PlanNode last, ExternalCache kept, WriteSubpartitions subpartitions) {
        StageSteps made = new StageSteps(last, kept, subpartitions);
        made.fold(last);
        return made;
    }

    @Override
    protected List<PlanNode> inputs(PlanNode node) {
        if (node instanceof ReduceNode || kept.has(node)) {
            return List.of();
        }
        return node instanceof UnionNode union ? parts(union) : node.inputs();
    }

    /** Returns a union's inputs, with nested unions flattened. */
    private static List<PlanNode> parts(UnionNode union) {
        List<PlanNode> parts = new ArrayList<>();
        Deque<PlanNode> open = new ArrayDeque<>();
        open.push(union);
        while (!open.isEmpty()) {
            PlanNode node = open.pop();
            if (node instanceof UnionNode) {
                for (int i = node.inputs().size() - 1; i >= 0; i--) {
                    open.push(node.inputs().get(i));
                }
            } else {
                parts.add(node);
            }
        }
        return parts;
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the shuffles that are read, each once. */
    List<ShuffleId> shufflesRead() {
        return List.copyOf(read);
    }

    private Integer add(Step step) {
        steps.add(step);
        return steps.size() - 1;
    }

    @Override
    public Integer source(SourceNode node) {
        return add(new Step.SourceStep(node.source()));
    }

    @Override
    public Integer pipe(PipeNode node) {
        return add(new Step.PipeStep(of(node.input()), node.operator()));
    }

    @Override
    public Integer cache(CacheNode node) {
        Optional<RowSource<?>> source = kept.source(node);
        if (source.isPresent()) {
            return add(new Step.SourceStep(source.get()));
        }
        // Such a cache is the last node only in the job that fills it.
        String lostMessage = node.forbidsRecomputation() && !node.equals(last)
                ? "a partition of the temporary copy for " + node.callSite() + " was lost, and its rows may differ if"
                        + " they are recomputed. Run the job again, or call checkpoint(directory) on that input."
                : null;
        Step.CacheStep step = new Step.CacheStep(of(node.input()), node.id(), node.level(), null);
        return add(node.isTemporary() ? step.asTemporary(lostMessage) : step);
    }

    @Override
    public Integer union(UnionNode node) {
        List<PlanNode> parts = parts(node);
        List<Integer> first = new ArrayList<>(parts.size());
        int partitions = 0;
        for (PlanNode part : parts) {
            first.add(partitions);
            partitions += part.partitions();
        }
        return add(new Step.UnionStep(of(parts), first));
    }

    @Override
    public Integer merge(MergeNode node) {
        List<Integer> partitions =
                node.inputs().stream().map(PlanNode::partitions).toList();
        return add(new Step.MergeStep(of(node.inputs()), partitions, node.operator(), node.id()));
    }

    @Override
    public Integer reduce(ReduceNode node) {
        List<ShuffleId> inputs =
                node.exchanges().stream().map(ExchangeNode::shuffle).toList();
        read.addAll(inputs);
        return add(new Step.ReduceStep(inputs, node.operator(), node.id(), subpartitions.dividesAny(inputs)));
    }

    @Override
    public Integer exchange(ExchangeNode node) {
        throw new IllegalArgumentException("an exchange is read by a reduce node only: " + node.callSite());
    }
}
