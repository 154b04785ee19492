package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Projections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Keeps an impure side of a join from being computed both for a broadcast and for a shuffle, when {@code explain()} plans the
 * one and an action the other. Thread-safe: synchronized collections.
 */
final class ComputedSides {

    private final PlanContext context;
    private final NodeCopies shuffles;
    private final CacheRegistry caches;

    /** The temporary caches that {@code explain()} filled, by join and side. */
    private final Map<PlanNode, Map<Integer, PlanNode>> fetched = Collections.synchronizedMap(new WeakHashMap<>());

    private final Set<PlanNode> shuffled = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    ComputedSides(PlanContext context, JoinDecisions joins, CacheRegistry caches) {
        this.caches = caches;
        this.context = context;
        this.shuffles = new NodeCopies(context, joins);
    }

    /** Keeps the sides that {@code explain()} fetched for the action that follows. */
    void fetched(PlanNode join, Map<Integer, PlanNode> copies) {
        if (!copies.isEmpty()) {
            copies.values().forEach(context::retain);
            fetched.put(join, copies);
        }
    }

    /** Notes that an action uses the broadcast, so that the copies are no longer needed. */
    void broadcast(PlanNode join) {
        Map<Integer, PlanNode> copies = fetched.remove(join);
        if (copies != null) {
            copies.values().forEach(context::expire);
        }
    }

    /** Notes that a job shuffles both sides. */
    void shuffled(PlanNode join) {
        shuffled.add(join);
    }

    /** Returns whether fetching this side would repeat impure calls that were made for a shuffle. */
    boolean wouldRepeat(PlanNode join, PlanNode side) {
        return shuffled.contains(join) && !ScannedBeans.isPure(PlanOrder.of(side), caches);
    }

    /** Returns a shuffle join that reads the sides which {@code explain()} fetched; empty if it fetched none. */
    Optional<PlanNode> shuffleJoin(PlanNode join, List<PlanNode> exchanges) {
        return Optional.ofNullable(fetched.get(join))
                .map(copies -> shuffles.once(join, exchanges, () -> {
                    List<PlanNode> inputs = new ArrayList<>(exchanges);
                    copies.forEach((side, pairs) -> inputs.set(
                            side,
                            context.exchangeLike(
                                    (ExchangeNode) exchanges.get(side),
                                    pairs,
                                    new Projections.PairKey<>(),
                                    new Projections.PairValue<>())));
                    return shuffles.copy(join, inputs);
                }));
    }
}
