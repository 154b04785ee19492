package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.StateSplitter;
import io.evenkeel.internal.exec.aggregate.ValueLists;
import io.evenkeel.internal.exec.group.CollectedValues;
import io.evenkeel.internal.optimizer.KeyPartitioning;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Optional;

/** Plans aggregations by key. Stateless. */
final class Combining {

    private Combining() {}

    /** Combines on the map side and after the shuffle. If {@code parts} exceeds 1, a salted first stage is added. */
    static <K, V, C> KeyedDataset<K, C> plan(
            KeyedDataset<K, V> rows, CallSite site, Combiner<Object, Object> combiner, int parts) {
        ReduceOperator.Aggregate aggregate = new ReduceOperator.Aggregate(combiner);
        if (parts == 1) {
            return rows.reduced(site, aggregate, Optional.of(combiner));
        }
        PlanNode salted = Numbering.<Pair<K, V>, Pair<Pair<K, Long>, V>>salted(
                rows, site, "fan out", parts, (part, row) -> new Pair<>(new Pair<>(row.key(), part), row.value()));
        KeyedDataset<Pair<K, Long>, Object> combined = KeyedDataset.<Pair<K, Long>, V>ofPairs(rows.session, salted)
                .reduced(site, aggregate, Optional.of(combiner));
        SerializableFunction<Pair<Pair<K, Long>, Object>, K> key =
                row -> row.key().key();
        KeyedDataset<K, Object> partial = KeyedDataset.projected(
                rows.session, combined.node, site, key, new Projections.PairValue<Pair<K, Long>, Object>());
        Combiner<Object, Object> merging = Combiners.merging(combiner);
        return partial.reduced(site, new ReduceOperator.Aggregate(merging), Optional.of(merging));
    }

    /**
     * Returns states that only the aggregator's finish function may read. Most are combined on the map side and after the
     * shuffle. Lists would not shrink there, so their values are shuffled in columns and grouped.
     */
    @SuppressWarnings("unchecked") // the state of a distinct count or a list
    static <K, V, C> KeyedDataset<K, C> finished(
            KeyedDataset<K, V> rows, CallSite site, Combiner<Object, Object> combiner) {
        Side side = rows.side(Optional.empty());
        boolean countsNull = combiner.equals(DistinctSet.COUNTING);
        boolean isShuffled = KeyPartitioning.of(side.rows(), side.key()).isEmpty();
        if (isShuffled && combiner.equals(ValueLists.COMBINER)) {
            return rows.groupedByKey(site).mapped(site, group -> (C) CollectedValues.of(group));
        } else if (isShuffled
                && (Combiner<?, ?>) combiner instanceof PartsCombiner<?> several
                && GroupStates.appliesTo(several.parts())) {
            return (KeyedDataset<K, C>) GroupStates.plan(rows, site, several.parts());
        } else if (isShuffled && (countsNull || combiner.equals(DistinctCount.COMBINER))) {
            return (KeyedDataset<K, C>) Combining.<K>distinctCounts(rows.session, side, site, countsNull);
        } else if (isShuffled && (Combiner<?, ?>) combiner instanceof PartsCombiner<?> several && regroups(several)) {
            List<PartsCombiner.Part> ofPairs = several.parts().stream()
                    .map(part -> new PartsCombiner.Part(
                            Projections.inTurn(GroupedColumns.VALUE, part.input()), part.combiner()))
                    .toList();
            return KeyedDataset.ofPairs(
                    rows.session,
                    new DistinctCounts(rows.session, site, false).inTwoSteps(rows.node, GroupedColumns.KEY, ofPairs));
        }
        return rows.reduced(
                site, new ReduceOperator.Aggregate(combiner, StateSplitter.of(combiner)), Optional.of(combiner));
    }

    /** Returns whether there is one distinct count, and the other results stay the same if the rows are grouped by its values first. */
    private static boolean regroups(PartsCombiner<?> several) {
        List<Combiner<?, ?>> others = several.parts().stream()
                .filter(part -> !DistinctCounts.hasSet(part))
                .<Combiner<?, ?>>map(PartsCombiner.Part::combiner)
                .toList();
        return others.size() == several.parts().size() - 1
                && others.stream().allMatch(other -> other.isExactlyCommutative() && Purity.isPureCombiner(other))
                && several.parts().stream().allMatch(part -> Purity.isPure(part.input()));
    }

    /**
     * Groups by key and value, and then counts the groups of each key. Unlike a set for each key, this needs no objects,
     * can spill, and spreads the values of a hot key over all tasks.
     */
    private static <K> KeyedDataset<K, Long> distinctCounts(
            EngineSession session, Side side, CallSite site, boolean countsNull) {
        SerializableFunction<Object, Pair<Object, Object>> both = new Projections.ToPair<>(side.key(), side.value());
        KeyedDataset<?, ?> groups = KeyedDataset.projected(
                        session, side.rows(), site, both, new Projections.Constant<>(1L))
                .combined(site, new LongCombiner<>(LongCombiner.Kind.EXISTS));
        SerializableFunction<Pair<Pair<K, Object>, Object>, K> key =
                group -> group.key().key();
        SerializableFunction<Pair<Pair<K, Object>, Object>, Long> isCounted = countsNull
                ? new Projections.Constant<>(1L)
                : group -> group.key().value() == null ? 0L : 1L;
        return KeyedDataset.projected(session, groups.node, site, key, isCounted)
                .combined(site, new LongCombiner<>(LongCombiner.Kind.SUM));
    }

    /** Combines only after the shuffle. Each shuffled state is created from a single value. */
    static <K, V, C> KeyedDataset<K, C> afterwards(
            KeyedDataset<K, V> rows, CallSite site, Combiner<Object, Object> combiner) {
        KeyedDataset<K, Object> single = rows.mapped(site, value -> combiner.create(value));
        return single.reduced(site, new ReduceOperator.Aggregate(Combiners.merging(combiner)), Optional.empty());
    }
}
