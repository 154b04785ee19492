package io.evenkeel.dataset;

import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Purity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Fills a cache in a job of its own if a plan reads it on several paths and its functions are not proven pure. Concurrent
 * tasks would otherwise each compute the same partition, and could see different rows. Thread-safe.
 */
final class SharedCaches {

    private static final int SEVERAL = 2;

    private final EngineSession session;

    /** Each cache is filled once, since one that does not fit stays incomplete. */
    private final Set<PlanNode> filled = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    SharedCaches(EngineSession session) {
        this.session = session;
    }

    void fill(PlanNode plan) {
        for (CacheNode cache : readOnSeveralPaths(plan)) {
            if (!filled.contains(cache)
                    && !session.materializations().isTemporary(cache)
                    && session.isKept(cache)
                    && session.kept(cache) < cache.partitions()
                    && !PlanOrder.of(cache).stream().allMatch(Purity::hasPureFunctions)) {
                CallSite site = cache.callSite();
                session.<Object, Long>run(
                        cache,
                        Actions.countEach(),
                        new CallSite("materialize for " + site.operation(), site.place()),
                        (partition, rows) -> {});
                filled.add(cache);
            }
        }
    }

    /** Returns such caches, inputs first. */
    private static List<CacheNode> readOnSeveralPaths(PlanNode plan) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        Map<PlanNode, Integer> paths = new HashMap<>();
        List<CacheNode> shared = new ArrayList<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            int reads = paths.getOrDefault(node, 1);
            if (node instanceof CacheNode cache && !cache.isReplaceable() && reads >= SEVERAL) {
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
