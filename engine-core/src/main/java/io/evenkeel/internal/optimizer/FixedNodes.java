package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiFunction;

/**
 * The nodes that must run as they were written, because several jobs must agree on their rows: those of the parts of a random split,
 * or the one that counts rows and those that number them. A rule may decide differently for each job. That would change the order of
 * a shuffle, and with it the choice among ties and the rounding of sums, or call an impure function again. Thread-safe: a
 * synchronized set.
 */
final class FixedNodes {

    private final Set<PlanNode> fixed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final CacheRegistry caches;

    FixedNodes(CacheRegistry caches) {
        this.caches = caches;
    }

    /** Adds the nodes of a plan that could return other rows if they ran in another way, and all upstream of them. */
    void add(PlanNode input) {
        List<PlanNode> nodes = PlanOrder.of(input);
        if (input.determinism() == Determinism.INDETERMINATE || !ScannedBeans.isPure(nodes, caches)) {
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

    /**
     * Rewrites the replaceable nodes of a plan, inputs first, and returns the new root.
     *
     * @param rewrite receives a node and its rewritten inputs
     */
    PlanNode rewriteOthers(List<PlanNode> nodes, BiFunction<PlanNode, List<PlanNode>, PlanNode> rewrite) {
        Set<PlanNode> replaceable = replaceable(nodes);
        Map<PlanNode, PlanNode> rewritten = new HashMap<>();
        for (PlanNode node : nodes) {
            if (replaceable.contains(node)) {
                List<PlanNode> inputs = node.inputs().stream()
                        .map(input -> rewritten.getOrDefault(input, input))
                        .toList();
                rewritten.put(node, rewrite.apply(node, inputs));
            }
        }
        PlanNode root = nodes.get(nodes.size() - 1);
        return rewritten.getOrDefault(root, root);
    }

    /**
     * Returns the nodes that a rule may replace: all but sources, shared caches, the fixed nodes and the nodes
     * upstream of these.
     *
     * @param nodes a plan in {@link PlanOrder}
     */
    Set<PlanNode> replaceable(List<PlanNode> nodes) {
        Set<PlanNode> upstream = new HashSet<>();
        Set<PlanNode> replaceable = new HashSet<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            if (node instanceof SourceNode
                    || (node instanceof CacheNode cache && !cache.isReplaceable())
                    || fixed.contains(node)
                    || upstream.contains(node)) {
                upstream.addAll(node.inputs());
            } else {
                replaceable.add(node);
            }
        }
        return replaceable;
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
