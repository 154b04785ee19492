package io.evenkeel.internal.plan;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the partitions that a shuffle of a node should have. A loop that adds rows to a dataset and shuffles the union, as in
 * {@code labels.union(messagesOf(labels)).reduceByKey(...)}, would double them in each round. So the inputs of a union count their
 * common partitions once, and an input does not count if another one is computed from it. Stateless.
 */
public final class UnionPartitions {
    private UnionPartitions() {}

    /** Returns the number of partitions without those inputs, but at least that of the largest input. */
    public static int counted(PlanNode node) {
        List<PlanNode> origins = origins(node);
        Set<PlanNode> earlier = origins.size() == 1 ? Set.of() : ancestors(origins);
        int sum = origins.stream()
                .filter(origin -> !earlier.contains(origin))
                .mapToInt(PlanNode::partitions)
                .sum();
        return origins.stream().mapToInt(PlanNode::partitions).reduce(sum, Math::max);
    }

    /** Returns the distinct nodes whose partitions a node passes on. */
    private static List<PlanNode> origins(PlanNode node) {
        return PlanOrder.of(node, next -> passesPartitions(next) ? next.inputs() : List.of()).stream()
                .filter(next -> !passesPartitions(next))
                .toList();
    }

    private static boolean passesPartitions(PlanNode node) {
        return node instanceof UnionNode || node instanceof PipeNode || node instanceof CacheNode;
    }

    /** Returns the ancestors of some nodes, back to the oldest of these. Inputs have lower ids than their users. */
    private static Set<PlanNode> ancestors(List<PlanNode> nodes) {
        int oldest = nodes.stream().mapToInt(node -> node.id().value()).min().orElse(Integer.MAX_VALUE);
        Set<PlanNode> found = new HashSet<>();
        Deque<PlanNode> open = new ArrayDeque<>(nodes);
        while (!open.isEmpty()) {
            for (PlanNode input : open.pop().inputs()) {
                if (input.id().value() >= oldest && found.add(input)) {
                    open.push(input);
                }
            }
        }
        return found;
    }
}
