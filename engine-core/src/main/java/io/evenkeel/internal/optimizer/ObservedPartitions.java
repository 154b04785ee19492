package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.UnionNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** Finds the nodes whose partitioning the action or a downstream operator depends on. Stateless. */
final class ObservedPartitions {
    private ObservedPartitions() {}

    /**
     * @param nodes a plan in {@link PlanOrder}
     * @param observesInputs gets a node and whether it is observed itself
     */
    static Set<PlanNode> of(
            List<PlanNode> nodes, boolean isRootObserved, BiPredicate<PlanNode, Boolean> observesInputs) {
        Set<PlanNode> observed = new HashSet<>();
        if (isRootObserved) {
            observed.add(nodes.get(nodes.size() - 1));
        }
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            if (observesInputs.test(node, observed.contains(node))) {
                observed.addAll(node.inputs());
            }
        }
        return observed;
    }

    /** Returns the nodes whose rows must stay in their partitions, for the action or for an operator. */
    static Set<PlanNode> byOperators(List<PlanNode> nodes, boolean isRootObserved) {
        return of(nodes, isRootObserved, ObservedPartitions::observesInputs);
    }

    /** Returns whether a node depends on the partitions of its inputs, given whether its own are observed. */
    private static boolean observesInputs(PlanNode node, boolean isObserved) {
        if (node instanceof ExchangeNode exchange) {
            return !(exchange.partitioning() instanceof Partitioning.Hash
                    || exchange.partitioning() instanceof Partitioning.Range);
        }
        if (InPlaceReductions.joinBelowAggregation(node).isPresent()) {
            return false;
        }
        if (node instanceof CacheNode cache && cache.isReplaceable()) {
            return isObserved;
        }
        return isObserved
                || (node instanceof PipeNode pipe ? pipe.operator().seesPartitions() : !(node instanceof UnionNode));
    }

    /**
     * Returns the nodes upstream of which a rule must not drop rows early. A sample numbers the rows before any filter.
     * Stored rows would be computed again by a job for which the rule decides differently, which an impure function
     * would notice.
     */
    static Set<PlanNode> needingAllRows(List<PlanNode> nodes, boolean includesRoot) {
        return of(
                nodes,
                includesRoot,
                (node, isObserved) -> isObserved
                        || AssignSampleOffsets.isSample(node)
                        || node instanceof CacheNode
                        || readsImpureStage(node));
    }

    /** The other side of a join counts too, since a copy of the join would fetch it again for a broadcast. */
    private static boolean readsImpureStage(PlanNode node) {
        return node instanceof ReduceNode reduce
                && !reduce.exchanges().stream().allMatch(ScannedBeans::hasPureMapStage);
    }

    /** Returns whether an operator returns the same rows however its input is partitioned. */
    static boolean isIndifferent(PipeNode pipe) {
        return !pipe.operator().seesPartitions() && !AssignSampleOffsets.isSample(pipe);
    }
}
