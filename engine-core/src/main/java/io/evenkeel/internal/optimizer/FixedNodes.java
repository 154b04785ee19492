package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The nodes that must run as they were written, because several jobs must agree on their rows: those of the parts of a random split,
 * or the one that counts rows and those that number them. A rule may decide differently for each job. That would change the order of
 * a shuffle, and with it the choice among ties and the rounding of sums, or call an impure function again. Thread-safe: a
 * synchronized set.
 */
final class FixedNodes {

    private final Set<PlanNode> fixed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Adds the nodes of a plan that could return other rows if they ran in another way, and all upstream of them. */
    void add(PlanNode input) {
        List<PlanNode> nodes = PlanOrder.of(input);
        if (input.determinism() == Determinism.INDETERMINATE || !nodes.stream().allMatch(Purity::hasPureFunctions)) {
            fixed.add(input);
        }
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            if (fixed.contains(node) || dependsOnOrder(node)) {
                fixed.add(node);
                fixed.addAll(node.inputs());
            }
        }
    }

    boolean contains(PlanNode node) {
        return fixed.contains(node);
    }

    private static boolean dependsOnOrder(PlanNode node) {
        if (node instanceof PipeNode pipe) {
            return !pipe.operator().isRowByRow() || pipe.operator() instanceof NumberOperator;
        } else if (node instanceof ReduceNode reduce) {
            return !(reduce.operator() instanceof ReduceOperator.Join);
        }
        return node instanceof MergeNode;
    }
}
