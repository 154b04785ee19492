package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.GroupColumn;
import io.evenkeel.aggregate.GroupKey;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.aggregate.MomentsCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.ResultArguments;
import io.evenkeel.internal.exec.aggregate.StateSplitter;
import io.evenkeel.internal.exec.operator.DefaultRowOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.lambda.ElementAt;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.internal.optimizer.KeyPartitioning;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans {@code aggregateBy}. The key columns become one key of nested pairs, and the aggregators one combiner. Immutable.
 */
final class GroupedColumns {

    static final SerializableFunction<Object, Object> KEY = Projections.untyped(new Projections.PairKey<>());
    static final SerializableFunction<Object, Object> VALUE = Projections.untyped(new Projections.PairValue<>());

    private final EngineSession session;
    private final CallSite site;
    private final PlanNode source;
    private final List<GroupColumn<?, ?>> columns;
    private final List<SerializableFunction<?, ?>> keys = new ArrayList<>();
    private final List<PartsCombiner.Part> parts = new ArrayList<>();

    /** The index of the part of each aggregator. */
    private final List<Integer> states = new ArrayList<>();

    /** The index of the part that keeps an original value of each key; -1 if the key is not converted. */
    private final List<Integer> originals = new ArrayList<>();

    /** Pairs a row with its keys, so that an impure key that is read twice is computed once; otherwise the identity. */
    private final SerializableFunction<Object, Object> withKeys;

    GroupedColumns(EngineSession session, CallSite site, PlanNode source, List<GroupColumn<?, ?>> columns) {
        this.source = source;
        this.session = session;
        this.site = site;
        this.columns = columns;
        List<SerializableFunction<?, ?>> fields = columns.stream()
                .<SerializableFunction<?, ?>>mapMulti((column, found) -> {
                    if (column instanceof GroupKey<?, ?> key) {
                        found.accept(key.field());
                    }
                })
                .toList();
        boolean areComputedFirst = fields.stream()
                .anyMatch(field ->
                        !(ComparedValues.conversion(field, source) instanceof SameValue) && !Purity.isPure(field));
        this.withKeys = areComputedFirst
                ? Projections.untyped(new Projections.ToPair<>(SortKey.tuple(fields), SameValue.function()))
                : SameValue.function();
        for (GroupColumn<?, ?> column : columns) {
            if (column instanceof Aggregator<?, ?> aggregator) {
                states.add(addPart(new PartsCombiner.Part(
                        areComputedFirst ? then(VALUE, aggregator.input()) : aggregator.input(),
                        aggregator.combiner())));
            }
        }
        for (SerializableFunction<?, ?> field : fields) {
            addKey(
                    areComputedFirst ? keyAt(keys.size(), fields.size()) : Projections.untyped(field),
                    ComparedValues.conversion(field, source));
        }
        if (parts.isEmpty()) {
            parts.add(Distinct.PLACEHOLDER);
        }
    }

    /** Returns the index of a part. The sum and the average of one pure field share theirs. */
    private int addPart(PartsCombiner.Part part) {
        Optional<FunctionKey> input = FunctionKey.of(part.input());
        for (int i = 0; input.isPresent() && i < parts.size(); i++) {
            PartsCombiner.Part other = parts.get(i);
            boolean isIncluded = includes(other.combiner(), part.combiner());
            if ((isIncluded || includes(part.combiner(), other.combiner()))
                    && FunctionKey.of(other.input()).equals(input)
                    && Purity.isPure(part.input())
                    && Purity.isPureCombiner(part.combiner())) {
                parts.set(i, isIncluded ? other : part);
                return i;
            }
        }
        parts.add(part);
        return parts.size() - 1;
    }

    /** Returns whether the state of a combiner can stand in for that of another. */
    private static boolean includes(Combiner<?, ?> one, Combiner<?, ?> other) {
        return one.equals(other)
                ? one instanceof NumberCombiner || one instanceof DecimalCombiner || one instanceof MomentsCombiner
                : one.equals(MomentsCombiner.NULLABLE_AVERAGE) && other.equals(MomentsCombiner.NULLABLE_SUM);
    }

    private void addKey(SerializableFunction<Object, Object> field, SerializableFunction<Object, Object> conversion) {
        keys.add(Projections.inTurn(field, conversion));
        originals.add(conversion instanceof SameValue ? -1 : parts.size());
        if (!(conversion instanceof SameValue)) {
            parts.add(new PartsCombiner.Part(field, GroupKeys.ORIGINAL));
        }
    }

    /** Returns the function from a pair whose key has some fields to one of them. */
    static SerializableFunction<Object, Object> keyAt(int index, int count) {
        SerializableFunction<Object, Object> remaining = KEY;
        for (int i = 0; i < index; i++) {
            remaining = then(remaining, VALUE);
        }
        return index == count - 1 ? remaining : then(remaining, KEY);
    }

    static SerializableFunction<Object, Object> element(int index) {
        return new StateFunction(new ElementAt(index));
    }

    /** Returns the results of the groups of some rows. */
    PlanNode plan(ResultArguments.Call call) {
        PlanNode rows = withKeys instanceof SameValue ? source : pipe(source, new MapOperator<>("keys", withKeys));
        SerializableFunction<Object, Object> key =
                keys.isEmpty() ? new Projections.Constant<>(0).untyped() : SortKey.tuple(keys);
        PlanNode groups = states(rows, key);
        if (originals.stream().anyMatch(part -> part >= 0)) {
            groups = pipe(groups, new MapOperator<>("original keys", GroupKeys.restoring(originals)));
        }
        PlanNode results = pipe(groups, new MapOperator<>(site.operation(), call.with(arguments())));
        if (!keys.isEmpty()) {
            return results;
        }
        // With a call site of its own, withPartitions rejects this node rather than add a row to each partition.
        CallSite last = new CallSite(site.operation(), site.place());
        return new PipeNode(
                session.newNode(), last, results, new DefaultRowOperator<>(ofNothing(call)), Determinism.DETERMINATE);
    }

    /** Returns the pairs of a key and its states. */
    private PlanNode states(PlanNode rows, SerializableFunction<Object, Object> key) {
        if (!keys.isEmpty()
                && GroupStates.appliesTo(parts)
                && KeyPartitioning.of(rows, key).isEmpty()) {
            KeyedDataset<Object, ?> keyed = KeyedDataset.projected(session, rows, site, key, SameValue.function());
            return GroupStates.plan(keyed, site, parts).node;
        }
        return parts.stream().anyMatch(DistinctCounts::isDistinct)
                ? new DistinctCounts(session, site, keys.isEmpty()).plan(rows, key, parts)
                : inOneStep(rows, key);
    }

    private PlanNode inOneStep(PlanNode rows, SerializableFunction<Object, Object> key) {
        Combiner<Object, Object> combiner = Combiners.untyped(new PartsCombiner<>(parts));
        ReduceOperator operator = new ReduceOperator.Aggregate(combiner, StateSplitter.of(combiner));
        Side side = new Side(rows, key, SameValue.function(), Optional.of(combiner));
        return aggregate(session, site, operator, side, keys.isEmpty());
    }

    static PlanNode aggregate(
            EngineSession session, CallSite site, ReduceOperator operator, Side side, boolean inOnePartition) {
        return inOnePartition
                ? Reductions.plan(session, site, operator, List.of(side), new Partitioning.Hash(1, true))
                : Reductions.plan(session, site, operator, List.of(side));
    }

    /** Returns the functions that compute the columns from the pair of a key and its states. */
    private ResultArguments arguments() {
        List<SerializableFunction<Object, Object>> arguments = new ArrayList<>();
        int aggregators = 0;
        for (GroupColumn<?, ?> column : columns) {
            if (column instanceof Aggregator<?, ?> aggregator) {
                arguments.add(Projections.inTurn(
                        Projections.inTurn(VALUE, element(states.get(aggregators++))), aggregator.finish()));
            } else {
                arguments.add(keyAt(arguments.size() - aggregators, keys.size()));
            }
        }
        return ResultArguments.of(arguments);
    }

    /** Unlike {@link Projections#inTurn}, stays transparent to the bytecode analysis at any length. */
    private static SerializableFunction<Object, Object> then(
            SerializableFunction<Object, Object> first, SerializableFunction<Object, Object> second) {
        return row -> second.apply(first.apply(row));
    }

    @SuppressWarnings("NullAway") // an aggregate of no rows may be null
    private SerializableSupplier<Object> ofNothing(ResultArguments.Call call) {
        List<SerializableFunction<Object, Object>> arguments = new ArrayList<>();
        for (GroupColumn<?, ?> column : columns) {
            Aggregator<?, ?> aggregator = (Aggregator<?, ?>) column;
            arguments.add(unused -> aggregator.empty());
        }
        SerializableFunction<Object, Object> result = call.with(ResultArguments.of(arguments));
        return () -> result.apply(List.of());
    }

    private PlanNode pipe(PlanNode input, Operator<?, ?> operator) {
        return new PipeNode(session.newNode(), site, input, operator, Determinism.DETERMINATE);
    }
}
