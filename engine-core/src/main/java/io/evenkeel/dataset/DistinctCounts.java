package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner.Part;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.optimizer.FieldOrigin;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Plans an aggregation that has distinct counts. Immutable.
 *
 * <p>A set of all values of a group could not spill. So the rows are first aggregated by the key and the counted field,
 * and a second aggregation counts these groups and merges the other states. Counts of one field under different
 * conditions share these steps, with a flag for each in the groups. Each further field gets two such steps of its own,
 * and a last aggregation collects the results of a key. The steps read the rows again if they come straight from files,
 * and otherwise share an aggregation by all counted fields.
 *
 * @param isGlobal whether all rows have the same key, and the result has one partition
 */
record DistinctCounts(EngineSession session, CallSite site, boolean isGlobal) {

    private static final int MAX_CARRIED_STATES = 3;

    /** Returns the pairs of a key and its states, in which a distinct count is a {@code Long}. */
    PlanNode plan(PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts) {
        List<Integer> counts = indexes(parts, DistinctCounts::isDistinct);
        List<List<Integer>> byField = byField(rows, parts, counts);
        boolean separatesOthers = counts.size() > 1 && needsOwnScan(parts);
        if ((byField.size() > 1 || separatesOthers)
                && Purity.isPure(key)
                && counts.stream()
                        .allMatch(part -> Purity.isPure(parts.get(part).input()))
                && session.materializations().isRepeatableScan(rows)) {
            return separately(rows, key, parts, branches(parts, byField, separatesOthers));
        } else if (byField.size() == 1) {
            return inTwoSteps(rows, key, parts);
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
                branches(parts, counts.stream().map(List::of).toList(), false));
    }

    private static List<Integer> indexes(List<Part> parts, Predicate<Part> condition) {
        return IntStream.range(0, parts.size())
                .filter(part -> condition.test(parts.get(part)))
                .boxed()
                .toList();
    }

    /** Groups the distinct counts whose functions are pure, and return either one field of the row or null. */
    private static List<List<Integer>> byField(PlanNode rows, List<Part> parts, List<Integer> counts) {
        if (counts.size() == 1) {
            return List.of(counts);
        }
        Map<Object, List<Integer>> byField = new LinkedHashMap<>();
        for (int count : counts) {
            SerializableFunction<Object, Object> input = parts.get(count).input();
            List<String> path =
                    Purity.isPure(input) ? FieldOrigin.of(input, rows).path() : null;
            byField.computeIfAbsent(path == null ? count : path, first -> new ArrayList<>())
                    .add(count);
        }
        return List.copyOf(byField.values());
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

    /** Returns the indexes of the parts that are aggregated together, with the counts of at most one field. */
    private static List<List<Integer>> branches(
            List<Part> parts, List<List<Integer>> byField, boolean separatesOthers) {
        List<Integer> first = new ArrayList<>(indexes(parts, part -> !isDistinct(part)));
        List<List<Integer>> branches = new ArrayList<>(byField);
        if (!separatesOthers) {
            first.addAll(branches.remove(0));
        }
        branches.add(0, first);
        return branches;
    }

    private PlanNode separately(
            PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts, List<List<Integer>> branches) {
        List<PlanNode> results = new ArrayList<>();
        for (List<Integer> places : branches) {
            List<Part> some = places.stream().map(parts::get).toList();
            // The first branch returns every key, and a count that is missing for one is 0.
            PlanNode input = results.isEmpty() ? rows : countedRows(rows, some);
            PlanNode states = some.stream().anyMatch(DistinctCounts::isDistinct)
                    ? inTwoSteps(input, key, some)
                    : aggregate(
                            input, key, SameValue.function(), Combiners.untyped(new PartsCombiner<>(some)), isGlobal);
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

    /** Drops the rows for which all of some counts of one field return null. */
    private PlanNode countedRows(PlanNode rows, List<Part> counts) {
        if (counts.stream()
                .anyMatch(count -> !FieldOrigin.of(count.input(), rows).isConditional())) {
            return rows;
        }
        SerializableFunction<Object, Object> field = countedField(rows, counts);
        Operator<?, ?> filter = new FilterOperator<>(row -> field.apply(row) != null);
        return new PipeNode(session.newNode(), site, rows, filter, Determinism.DETERMINATE);
    }

    /** Returns the function of the field that some counts share. It returns null where all of them do. */
    private static SerializableFunction<Object, Object> countedField(PlanNode rows, List<Part> counts) {
        List<SerializableFunction<Object, Object>> inputs =
                counts.stream().map(Part::input).toList();
        return inputs.stream()
                .filter(input ->
                        inputs.size() == 1 || !FieldOrigin.of(input, rows).isConditional())
                .findFirst()
                .orElseGet(
                        () -> inputs.stream().reduce(DistinctCounts::coalesce).orElseThrow());
    }

    private static SerializableFunction<Object, Object> coalesce(
            SerializableFunction<Object, Object> first, SerializableFunction<Object, Object> second) {
        return row -> {
            Object value = first.apply(row);
            return value != null ? value : second.apply(row);
        };
    }

    /** Plans parts whose distinct counts are all of one field, or else of which exactly one {@link #hasSet}. */
    PlanNode inTwoSteps(PlanNode rows, SerializableFunction<Object, Object> key, List<Part> parts) {
        boolean countsNull = parts.stream().noneMatch(DistinctCounts::isDistinct);
        List<Integer> counts = indexes(parts, countsNull ? DistinctCounts::hasSet : DistinctCounts::isDistinct);
        SerializableFunction<Object, Object> field =
                countedField(rows, counts.stream().map(parts::get).toList());
        SerializableFunction<Pair<Pair<Object, Object>, Object>, Long> hasValue = countsNull
                ? new Projections.Constant<>(1L)
                : group -> group.key().value() == null ? 0L : 1L;
        List<Part> first = new ArrayList<>(parts);
        List<Part> second = merging(parts);
        for (int count : counts) {
            SerializableFunction<Object, Object> input = parts.get(count).input();
            boolean countsEveryValue = input.equals(field);
            first.set(count, countsEveryValue ? Distinct.PLACEHOLDER : flag(input));
            second.set(
                    count,
                    new Part(
                            countsEveryValue
                                    ? Projections.untyped(hasValue)
                                    : second.get(count).input(),
                            Combiners.merging(Combiners.untyped(Combiners.counting()))));
        }
        return aggregate(
                byFields(rows, List.of(key, field), first),
                Projections.inTurn(GroupedColumns.KEY, GroupedColumns.KEY),
                SameValue.function(),
                Combiners.untyped(new PartsCombiner<>(second)),
                isGlobal);
    }

    /** Returns the aggregate that is 1 if a function has a value for any row of the group, and otherwise 0. */
    private static Part flag(SerializableFunction<Object, Object> input) {
        SerializableFunction<Object, Long> isPresent = row -> input.apply(row) == null ? 0L : 1L;
        return new Part(Projections.untyped(isPresent), Combiners.untyped(new LongCombiner<>(LongCombiner.Kind.MAX)));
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
