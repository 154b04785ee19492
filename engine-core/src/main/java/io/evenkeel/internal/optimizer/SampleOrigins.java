package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.internal.plan.ValueRouting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the nodes by which the rows of a sample are identified, independently of their partitioning. Stateless. */
public final class SampleOrigins {

    /** How rows can be identified. */
    public enum Identity {
        /** By their key or offset, without computing them twice. */
        KNOWN,
        /** By their offset, after a job has counted rows that are not cached. */
        UNCOUNTED,
        /** Only by their content: their order depends on the number of partitions. */
        LOST
    }

    private SampleOrigins() {}

    /** Returns the weakest identity among the origins of some rows. */
    public static Identity identity(PlanNode rows, Predicate<CacheNode> isCached) {
        Identity weakest = Identity.KNOWN;
        List<PlanNode> origins = of(rows);
        if (origins.stream().anyMatch(origin -> hasUniqueKeys(origin) && hasUnorderedGroups(origin))
                && expands(rows, origins)) {
            return Identity.LOST;
        }
        for (PlanNode origin : origins) {
            if (hasUniqueKeys(origin)) {
                continue;
            }
            if (!keepsOrder(origin)) {
                return Identity.LOST;
            }
            boolean isMaterialized = origin instanceof SourceNode
                    || origin instanceof ReduceNode
                    || (origin instanceof CacheNode cache && isCached.test(cache));
            if (!isMaterialized && origin.partitions() > 1) {
                weakest = Identity.UNCOUNTED;
            }
        }
        return weakest;
    }

    /** Returns whether the values of a node's groups are in an order that depends on the number of partitions. */
    private static boolean hasUnorderedGroups(PlanNode node) {
        return ReduceNode.operatorOf(node)
                        .filter(operator -> !(operator instanceof ReduceOperator.Aggregate))
                        .isPresent()
                && node.inputs().stream().anyMatch(input -> !keepsOrder(input) && !ValueRouting.isByContent(input));
    }

    /** Returns whether an operator after the origins makes several rows of one, which draw their numbers in turn. */
    private static boolean expands(PlanNode rows, List<PlanNode> origins) {
        Set<PlanNode> ends = new HashSet<>(origins);
        return PlanOrder.of(rows, node -> ends.contains(node) ? List.of() : node.inputs()).stream()
                .anyMatch(node -> node instanceof PipeNode pipe
                        && (pipe.operator() instanceof FlatMapOperator || pipe.operator() instanceof MapMultiOperator));
    }

    /** Returns the nodes at which the chains of row-by-row operators start, in the order of their partitions. */
    static List<PlanNode> of(PlanNode rows) {
        List<PlanNode> origins = new ArrayList<>();
        Deque<PlanNode> open = new ArrayDeque<>(List.of(rows));
        while (!open.isEmpty()) {
            PlanNode node = open.pop();
            if (node instanceof PipeNode pipe && pipe.operator().isRowByRow()) {
                open.push(pipe.input());
            } else if (node instanceof UnionNode union) {
                for (int input = union.inputs().size() - 1; input >= 0; input--) {
                    open.push(union.inputs().get(input));
                }
            } else {
                origins.add(node);
            }
        }
        return origins;
    }

    /** Returns whether the rows are pairs with unique keys. */
    static boolean hasUniqueKeys(PlanNode node) {
        return ReduceNode.operatorOf(node)
                .filter(operator -> operator instanceof ReduceOperator.Aggregate
                        || operator instanceof ReduceOperator.Group
                        || operator instanceof ReduceOperator.Cogroup)
                .isPresent();
    }

    /** Returns whether the row order is independent of the number of partitions, as it is for sources and sorts. */
    public static boolean keepsOrder(PlanNode rows) {
        return PlanOrder.of(rows, node -> node instanceof ReduceNode ? List.of() : node.inputs()).stream()
                .noneMatch(node -> (node instanceof PipeNode pipe && pipe.promise() != Determinism.DETERMINATE)
                        || (node instanceof ReduceNode reduce && !(reduce.operator() instanceof ReduceOperator.Sort))
                        || (node instanceof MergeNode merge
                                && (merge.operator() instanceof MergeOperator.Cartesian
                                        || merge.operator() instanceof MergeOperator.ReduceInPlace)));
    }
}
