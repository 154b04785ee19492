package io.evenkeel.internal.plan;

import io.evenkeel.internal.exec.exchange.Redistribution;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds operators whose result depends on how a hot partition of a grouping or a window without a shuffle of its own was split.
 * The order of its keys follows their type, which is that of the partition if it stays whole, and that of all hot partitions
 * otherwise. Retried tasks reproduce that order, but a restarted program may split differently. Stateless.
 */
public final class SplitOrder {

    private SplitOrder() {}

    /**
     * Returns the first operator that depends on that order. One in the same stage prevents the split, so only those after a
     * cache or a shuffle count.
     */
    public static Optional<PlanNode> firstDependent(PlanNode plan) {
        Set<PlanNode> splittable = new HashSet<>();
        Set<PlanNode> reordered = new HashSet<>();
        for (PlanNode node : PlanOrder.of(plan)) {
            if (dependsOn(reordered, node)) {
                return Optional.of(node);
            } else if (node.determinism() != Determinism.DETERMINATE) {
                continue; // no operator relies on the order of these rows
            }
            boolean maySplitInput = node.inputs().stream().anyMatch(splittable::contains) && !seesOrder(node);
            if (node.inputs().stream().anyMatch(reordered::contains)
                    || (maySplitInput && (node instanceof CacheNode || node instanceof ExchangeNode))) {
                reordered.add(node);
            } else if (maySplitInput || splitsOutput(node)) {
                splittable.add(node);
            }
        }
        return Optional.empty();
    }

    private static boolean dependsOn(Set<PlanNode> reordered, PlanNode node) {
        if (node instanceof ReduceNode reduce && reduce.operator().traits().scattersNullKeys()) {
            return reduce.exchanges().stream().map(ExchangeNode::input).anyMatch(reordered::contains);
        }
        return seesOrder(node) && node.inputs().stream().anyMatch(reordered::contains);
    }

    static boolean seesOrder(PlanNode node) {
        if (node instanceof ExchangeNode exchange) {
            return exchange.partitioning() instanceof Partitioning.RoundRobin && exchange.partitions() > 1;
        }
        return (node instanceof PipeNode pipe && pipe.operator().seesPartitions())
                || (node instanceof MergeNode merge && merge.operator().dependsOnOrder());
    }

    private static boolean splitsOutput(PlanNode node) {
        return node instanceof MergeNode merge
                && merge.operator() instanceof MergeOperator.ReduceInPlace inPlace
                && inPlace.operator()
                        .redistribution()
                        .filter(Redistribution::splitsOutput)
                        .isPresent();
    }
}
