package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner.Part;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Plans an aggregation that has distinct counts. Immutable.
 *
 * <p>A set of all values of a group could not spill. So the rows are first aggregated by the key and the counted field, and a second
 * aggregation counts these groups and merges the other states. Each further distinct count gets two such steps of its own, and a last
 * aggregation collects the results of a key. The steps read the rows again if they come straight from files, and otherwise share
 * an aggregation by all counted fields.
 *
 * @param isGlobal whether all rows have the same key, and the result has one partition
 */
record DistinctCounts(EngineSession session, CallSite site, boolean isGlobal) {

    private static final int MAX_CARRIED_STATES = 3;

    /** Returns the pairs of a key and its states, in which a distinct count is a {@code Long}. */
    PlanNode plan(PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts) {
        List<Integer> counts = IntStream.range(0, parts.size())
                .filter(part -> isDistinct(parts.get(part)))
                .boxed()
                .toList();
        if (counts.size() == 1) {
            return inTwoSteps(rows, key, parts);
        } else if (Purity.isPure(key)
                && counts.stream()
                        .allMatch(part -> Purity.isPure(parts.get(part).input()))
                && session.materializations().isRepeatableScan(rows)) {
            return separately(rows, key, parts, branches(parts, counts, needsOwnScan(parts)));
        }
        List<SerializableFunction<?, ?>> fields = new ArrayList<>(List.of(key));
        counts.forEach(part -> fields.add(parts.get(part).input()));
        List<Part> ofGroups = merging(parts);
        for (int i = 0; i < counts.size(); i++) {
            ofGroups.set(counts.get(i), new Part(GroupedColumns.keyAt(i + 1, fields.size()), DistinctCount.COMBINER));
        }
        return separately(
                byFields(rows, fields, parts),
                GroupedColumns.keyAt(0, fields.size()),
                ofGroups,
                branches(parts, counts, false));
    }

    static boolean isDistinct(Part part) {
        return part.combiner().equals(DistinctCount.COMBINER);
    }

    /** Returns whether a part is a distinct count, or one that also counts null. */
    static boolean hasSet(Part part) {
        return isDistinct(part) || part.combiner().equals(DistinctSet.COUNTING);
    }

    /**
     * Returns whether the other aggregates are not computed along with the first distinct count. That shuffles their
     * states for each distinct value, and runs row by row if one of them is impure.
     */
    private boolean needsOwnScan(List<Part> parts) {
        List<Part> others = parts.stream().filter(part -> !isDistinct(part)).toList();
        return (isGlobal && others.size() > MAX_CARRIED_STATES)
                || !others.stream().allMatch(part -> Purity.isPure(part.input()));
    }

    /** Returns the indexes of the parts that are aggregated together, each time with at most one distinct count. */
    private static List<List<Integer>> branches(List<Part> parts, List<Integer> counts, boolean separatesOthers) {
        List<Integer> alone = counts.subList(separatesOthers ? 0 : 1, counts.size());
        List<List<Integer>> branches = new ArrayList<>();
        branches.add(IntStream.range(0, parts.size())
                .filter(part -> !alone.contains(part))
                .boxed()
                .toList());
        alone.forEach(count -> branches.add(List.of(count)));
        return branches;
    }

    private PlanNode separately(
            PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts, List<List<Integer>> branches) {
        List<PlanNode> results = new ArrayList<>();
        for (List<Integer> places : branches) {
            List<Part> some = places.stream().map(parts::get).toList();
            PlanNode states = some.stream().anyMatch(DistinctCounts::isDistinct)
                    ? inTwoSteps(rows, key, some)
                    : aggregate(
                            rows, key, SameValue.function(), Combiners.untyped(new PartsCombiner<>(some)), isGlobal);
            results.add(new PipeNode(
                    session.newNode(),
                    site,
                    states,
                    new MapOperator<>("place states", DistinctCount.placing(places, parts.size())),
                    Determinism.DETERMINATE));
        }
        PlanNode all = new UnionNode(session.newNode(), site, results);
        return aggregate(all, GroupedColumns.KEY, GroupedColumns.VALUE, DistinctCount.COLLECTING, isGlobal);
    }

    /** Plans parts of which exactly one is a distinct count, or else exactly one {@link #hasSet}. */
    PlanNode inTwoSteps(PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts) {
        boolean countsNull = parts.stream().noneMatch(DistinctCounts::isDistinct);
        int distinct = parts.stream()
                .map(part -> countsNull ? hasSet(part) : isDistinct(part))
                .toList()
                .indexOf(true);
        List<Part> first = new ArrayList<>(parts);
        first.set(distinct, Distinct.PLACEHOLDER);
        SerializableFunction<Pair<Pair<Object, Object>, Object>, Long> isCounted = countsNull
                ? new Projections.Constant<>(1L)
                : group -> group.key().value() == null ? 0L : 1L;
        List<Part> second = merging(parts);
        second.set(
                distinct,
                new Part(Projections.untyped(isCounted), Combiners.merging(Combiners.untyped(Combiners.counting()))));
        return aggregate(
                byFields(rows, List.of(key, parts.get(distinct).input()), first),
                Projections.inTurn(GroupedColumns.KEY, GroupedColumns.KEY),
                SameValue.function(),
                Combiners.untyped(new PartsCombiner<>(second)),
                isGlobal);
    }

    /** Aggregates by some fields, with a placeholder for each distinct count. */
    private PlanNode byFields(PlanNode rows, List<SerializableFunction<?, ?>> fields, List<Part> parts) {
        List<Part> others = parts.stream()
                .map(part -> isDistinct(part) ? Distinct.PLACEHOLDER : part)
                .toList();
        return aggregate(
                rows,
                SortKey.tuple(fields),
                SameValue.function(),
                Combiners.untyped(new PartsCombiner<>(others)),
                false);
    }

    /** Returns the parts that merge the states in the result of {@link #byFields}. */
    private static List<Part> merging(List<Part> parts) {
        List<Part> merging = new ArrayList<>();
        for (Part part : parts) {
            merging.add(new Part(
                    Projections.inTurn(GroupedColumns.VALUE, GroupedColumns.element(merging.size())),
                    Combiners.merging(Combiners.untyped(part.combiner()))));
        }
        return merging;
    }

    private PlanNode aggregate(
            PlanNode rows,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Combiner<Object, Object> combiner,
            boolean inOnePartition) {
        Side side = new Side(rows, key, value, Optional.of(combiner));
        return GroupedColumns.aggregate(session, site, new ReduceOperator.Aggregate(combiner), side, inOnePartition);
    }
}
