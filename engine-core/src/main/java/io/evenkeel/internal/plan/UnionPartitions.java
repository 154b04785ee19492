package io.evenkeel.internal.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the partitions that a shuffle of a node should have. A loop that adds rows to a dataset and shuffles the union, as in
 * {@code labels.union(messagesOf(labels)).reduceByKey(...)}, would double them in each round. So a shuffled input of a union does not
 * count if another input is computed from it by a further shuffle. Stateless.
 */
public final class UnionPartitions {
    private UnionPartitions() {}

    /** Returns the number of partitions without those inputs, but at least that of the largest input. */
    public static int counted(PlanNode node) {
        List<PlanNode> origins = origins(node);
        Set<PlanNode> earlier = origins.size() == 1 ? Set.of() : ancestors(origins);
        int sum = origins.stream()
                .filter(origin -> !(origin instanceof ReduceNode && earlier.contains(origin)))
                .mapToInt(PlanNode::partitions)
                .sum();
        return origins.stream().mapToInt(PlanNode::partitions).reduce(sum, Math::max);
    }

    /** Returns the nodes whose partitions, in turn, are those of a node. There are no more of them than it has partitions. */
    private static List<PlanNode> origins(PlanNode node) {
        List<PlanNode> origins = new ArrayList<>();
        Deque<PlanNode> open = new ArrayDeque<>(List.of(node));
        while (!open.isEmpty()) {
            PlanNode next = open.pop();
            if (next instanceof UnionNode || next instanceof PipeNode || next instanceof CacheNode) {
                next.inputs().forEach(open::push);
            } else {
                origins.add(next);
            }
        }
        return origins;
    }

    /** Returns the ancestors of some nodes, back to the oldest shuffle among these nodes. Inputs have lower ids than their users. */
    private static Set<PlanNode> ancestors(List<PlanNode> nodes) {
        int oldest = nodes.stream()
                .filter(node -> node instanceof ReduceNode)
                .mapToInt(node -> node.id().value())
                .min()
                .orElse(Integer.MAX_VALUE);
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
