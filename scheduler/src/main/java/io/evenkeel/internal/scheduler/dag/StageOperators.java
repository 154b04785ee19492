package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.event.OperatorDescription;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Describes the nodes of a plan that belong to one stage. Stateless. */
final class StageOperators {

    private StageOperators() {}

    /** Returns the nodes from this one up to the shuffles that are read. */
    static List<OperatorDescription> of(PlanNode last, ExternalCache kept) {
        List<OperatorDescription> found = new ArrayList<>();
        Set<NodeId> seen = new HashSet<>();
        Deque<PlanNode> open = new ArrayDeque<>();
        open.push(last);
        while (!open.isEmpty()) {
            PlanNode node = open.pop();
            if (seen.add(node.id())) {
                found.add(describe(node));
                List<PlanNode> inputs = kept.inputs(node);
                for (int i = inputs.size() - 1; i >= 0 && !(node instanceof ReduceNode); i--) {
                    open.push(inputs.get(i));
                }
            }
        }
        return found;
    }

    private static OperatorDescription describe(PlanNode node) {
        List<NodeId> inputs = new ArrayList<>();
        for (PlanNode input : node.inputs()) {
            if (node instanceof ReduceNode) {
                input.inputs().forEach(behind -> inputs.add(behind.id()));
            } else {
                inputs.add(input.id());
            }
        }
        return new OperatorDescription(
                node.id(),
                node.callSite().operation(),
                node.describe(),
                node.callSite().toString(),
                node.partitions(),
                node.determinism().name().toLowerCase(Locale.ROOT),
                inputs);
    }
}
