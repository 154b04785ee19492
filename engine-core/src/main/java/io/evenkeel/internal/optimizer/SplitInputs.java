package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.ContentOperator;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.exec.operator.SampleOperator;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the nodes upstream of a random split that must run as they were written. The parts of a split are read by different jobs,
 * which must agree on its rows and their positions. A rule may decide differently for each job, and so change the order of a shuffle,
 * and with it the choice among ties and the rounding of sums. Stateless.
 */
final class SplitInputs {

    private SplitInputs() {}

    /**
     * Returns a new set of the nodes whose result can depend on the order of their input, and reaches a split.
     *
     * @param nodes a plan with its inputs first
     */
    static Set<PlanNode> orderDependent(List<PlanNode> nodes) {
        Set<PlanNode> upstream = new HashSet<>();
        Set<PlanNode> found = new HashSet<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            if (upstream.contains(node) && dependsOnOrder(node)) {
                found.add(node);
            } else if (upstream.contains(node) || isPart(node)) {
                upstream.addAll(node.inputs());
            }
        }
        return found;
    }

    private static boolean isPart(PlanNode node) {
        return node instanceof PipeNode pipe && pipe.operator() instanceof SampleOperator<?> sample && sample.isPart();
    }

    private static boolean dependsOnOrder(PlanNode node) {
        if (node instanceof PipeNode pipe) {
            return !pipe.operator().isRowByRow() || pipe.operator() instanceof NumberOperator;
        } else if (node instanceof ReduceNode reduce) {
            return !(reduce.operator() instanceof ReduceOperator.Join || groupsEqualRows(reduce));
        }
        return node instanceof MergeNode;
    }

    /** Returns whether a node is the shuffle by which a sample identifies rows that have no order. */
    private static boolean groupsEqualRows(ReduceNode reduce) {
        return reduce.exchanges().get(0).input() instanceof PipeNode pipe && pipe.operator() instanceof ContentOperator;
    }
}
