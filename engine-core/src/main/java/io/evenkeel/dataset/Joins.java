package io.evenkeel.dataset;

import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Plans joins and cogroups by co-partitioning all sides. Stateless. */
final class Joins {

    private Joins() {}

    /**
     * Joins two sides.
     *
     * @param <R> the value type of the result, which depends on the join type
     */
    static <K, R> KeyedDataset<K, R> join(
            CallSite site, JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right) {
        Optional<Skew> skew = left.skew().or(right::skew);
        if (skew.isEmpty()) {
            return join(site, type, left, right, OptionalInt.empty());
        }
        left.requireSameSession(site.operation(), right);
        SkewRewriting rewriting = new SessionSkewContext(left.session, site);
        KeyedDataset<K, ?> other = type.emitsPairs() ? right : right.withoutValues(site);
        // How keys are spread depends on the number of partitions, so another number is another plan.
        return Joins.<K, R>spread(rewriting, type, left, other, skew.get())
                .plannedBy(partitions ->
                        spread(rewriting, type, left, other, skew.get().inPartitions(partitions)));
    }

    @SuppressWarnings("unchecked") // the values have the declared type
    private static <K, R> KeyedDataset<K, R> spread(
            SkewRewriting rewriting, JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right, Skew skew) {
        return (KeyedDataset<K, R>) left.session
                .strategies(rewriting.callSite())
                .join(rewriting, type, left.withoutSkew(), right.withoutSkew(), skew);
    }

    /** Joins two sides into the given number of partitions, if there is one. */
    static <K, R> KeyedDataset<K, R> join(
            CallSite site, JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right, OptionalInt wanted) {
        left.requireSameSession(site.operation(), right);
        Side keys = type.emitsPairs()
                ? right.side(Optional.empty())
                : right.withoutValues(site).side(Optional.of(Distinct.ONE_PER_KEY));
        ReduceOperator join = new ReduceOperator.Join(type);
        List<Side> sides = List.of(left.side(Optional.empty()), keys);
        PlanNode plan = wanted.isEmpty()
                ? Reductions.plan(left.session, site, join, sides)
                : Reductions.plan(left.session, site, join, sides, new Partitioning.Hash(wanted.getAsInt()));
        return KeyedDataset.ofPairs(left.session, plan);
    }

    /**
     * Cogroups several sides.
     *
     * @param <G> the type of groups for that number of sides
     */
    static <K, G> KeyedDataset<K, G> cogroup(List<? extends KeyedDataset<K, ?>> datasets) {
        CallSite site = CallSites.of("cogroup");
        EngineSession session = datasets.get(0).session;
        datasets.forEach(dataset -> datasets.get(0).requireSameSession(site.operation(), dataset));
        List<Side> sides =
                datasets.stream().map(dataset -> dataset.side(Optional.empty())).toList();
        return KeyedDataset.ofPairs(
                session, Reductions.plan(session, site, new ReduceOperator.Cogroup(sides.size()), sides));
    }
}
