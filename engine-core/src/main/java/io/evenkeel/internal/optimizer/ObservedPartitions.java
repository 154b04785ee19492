package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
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

    /** Returns whether an operator returns the same rows however its input is partitioned. */
    static boolean isIndifferent(PipeNode pipe) {
        return !pipe.operator().seesPartitions() && !AssignSampleOffsets.isSample(pipe);
    }
}
