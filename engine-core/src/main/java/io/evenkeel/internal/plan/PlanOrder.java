package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Sorts the nodes of a plan topologically: each once, after its inputs. Time and memory are proportional to the plan's
 * size, however deep it is and however many paths lead to a node. Stateless.
 */
public final class PlanOrder {

    private PlanOrder() {}

    /** Returns all nodes of a plan; the last one is its root. */
    public static List<PlanNode> of(PlanNode root) {
        return of(root, PlanNode::inputs);
    }

    /**
     * Returns the nodes of a part of a plan.
     *
     * @param inputs returns the predecessors of a node; called once per node
     */
    public static List<PlanNode> of(PlanNode root, Function<PlanNode, List<PlanNode>> inputs) {
        List<PlanNode> order = new ArrayList<>();
        Set<NodeId> begun = new HashSet<>();
        Set<NodeId> placed = new HashSet<>();
        Deque<PlanNode> open = new ArrayDeque<>();
        open.push(root);
        while (!open.isEmpty()) {
            PlanNode node = open.element();
            if (begun.add(node.id())) {
                List<PlanNode> before = inputs.apply(node);
                for (int i = before.size() - 1; i >= 0; i--) {
                    if (!begun.contains(before.get(i).id())) {
                        open.push(before.get(i));
                    }
                }
            } else {
                open.pop();
                if (placed.add(node.id())) {
                    order.add(node);
                }
            }
        }
        return order;
    }

    /** Returns the nodes of a plan that are an input more than once. */
    public static Set<PlanNode> shared(List<PlanNode> nodes) {
        Set<PlanNode> read = new HashSet<>();
        Set<PlanNode> shared = new HashSet<>();
        for (PlanNode node : nodes) {
            for (PlanNode input : node.inputs()) {
                if (!read.add(input)) {
                    shared.add(input);
                }
            }
        }
        return shared;
    }
}
