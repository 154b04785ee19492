package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the caches of which several tasks of one job read the same partition. Stateless. */
final class RepeatedReads {

    private static final int SEVERAL = 2;

    private RepeatedReads() {}

    /** Returns the caches that a plan reads on several paths or in a cartesian product, inputs first. */
    static List<CacheNode> caches(PlanNode plan) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        Map<PlanNode, Integer> paths = new HashMap<>();
        List<CacheNode> shared = new ArrayList<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            int reads = paths.getOrDefault(node, 1);
            if (node instanceof CacheNode cache
                    && !cache.isReplaceable()
                    && (reads >= SEVERAL || (cache.kind() == CacheNode.Kind.SHARED && !cache.equals(plan)))) {
                shared.add(cache);
            }
            int readsOfInputs = readsOfInputs(node, reads);
            node.inputs().forEach(input -> paths.merge(input, readsOfInputs, (one, other) -> SEVERAL));
        }
        Collections.reverse(shared);
        return shared;
    }

    private static int readsOfInputs(PlanNode node, int reads) {
        if (node instanceof ExchangeNode || node instanceof CacheNode) {
            return 1;
        }
        return node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Cartesian ? SEVERAL : reads;
    }
}
