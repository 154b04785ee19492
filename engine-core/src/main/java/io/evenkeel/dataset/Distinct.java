package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.List;
import java.util.Optional;

/**
 * Plans set operations. Each row becomes a key, with a primitive placeholder as its value, unless it
 * {@link SetOperands#sqlKeys needs a SQL key}. Stateless.
 */
final class Distinct {

    /** Removes duplicates on the map side. */
    static final Combiner<Object, Object> ONE_PER_KEY =
            Combiners.untyped(new LongCombiner<Long>(LongCombiner.Kind.EXISTS));

    /** An aggregate whose result is not used. */
    static final PartsCombiner.Part PLACEHOLDER = new PartsCombiner.Part(SameValue.function(), ONE_PER_KEY);

    private Distinct() {}

    /** Returns the distinct rows. */
    static PlanNode of(EngineSession session, PlanNode node, CallSite site) {
        Optional<SerializableFunction<Object, Object>> sqlKeys = SetOperands.sqlKeys(node);
        if (sqlKeys.isPresent()) {
            return bySqlKeys(session, node, sqlKeys.get(), site);
        }
        return rows(
                session,
                site,
                Reductions.plan(session, site, new ReduceOperator.Aggregate(ONE_PER_KEY), List.of(side(node, true))));
    }

    /** Returns the first row to arrive of each key. */
    static PlanNode byKey(EngineSession session, PlanNode node, SerializableFunction<?, ?> key, CallSite site) {
        Determinism determinism =
                node.determinism() == Determinism.DETERMINATE ? Determinism.DETERMINATE : Determinism.INDETERMINATE;
        return selected(session, node, ComparedValues.keys(key, node), GroupKeys.FIRST_ROW, determinism, site);
    }

    /** Returns the one with most digits of the rows that SQL treats as equal, in whichever order they arrive. */
    private static PlanNode bySqlKeys(
            EngineSession session, PlanNode node, SerializableFunction<Object, Object> key, CallSite site) {
        return selected(session, node, key, GroupKeys.ORIGINAL, Determinism.DETERMINATE, site);
    }

    private static PlanNode selected(
            EngineSession session,
            PlanNode node,
            SerializableFunction<Object, Object> key,
            Combiner<Object, Object> selection,
            Determinism determinism,
            CallSite site) {
        Side side = new Side(node, key, SameValue.function(), Optional.of(selection));
        return new PipeNode(
                session.newNode(),
                site,
                Reductions.plan(session, site, new ReduceOperator.Aggregate(selection), List.of(side)),
                new MapOperator<>(site.operation(), new Projections.PairValue<>()),
                determinism);
    }

    /** Returns the rows of the first input that do not occur in the second. */
    static PlanNode subtract(EngineSession session, SetOperands.Compared inputs, CallSite site) {
        PlanNode node = inputs.first();
        PlanNode other = inputs.second();
        if (inputs.sqlKeys().isPresent()) {
            return joinedBySqlKeys(session, node, other, inputs.sqlKeys().get(), JoinType.SUBTRACT, site);
        }
        return rows(
                session,
                site,
                Reductions.plan(
                        session,
                        site,
                        new ReduceOperator.Join(JoinType.SUBTRACT),
                        List.of(side(node, false), side(other, true))));
    }

    /** Returns the distinct rows that occur in both inputs. */
    static PlanNode intersection(EngineSession session, SetOperands.Compared inputs, CallSite site) {
        PlanNode node = inputs.first();
        PlanNode other = inputs.second();
        if (inputs.sqlKeys().isPresent()) {
            SerializableFunction<Object, Object> key = inputs.sqlKeys().get();
            return joinedBySqlKeys(session, bySqlKeys(session, node, key, site), other, key, JoinType.SEMI, site);
        }
        PlanNode common = Reductions.plan(
                session,
                site,
                new ReduceOperator.Join(JoinType.INTERSECT),
                List.of(side(node, true), side(other, true)));
        // Each map task may have sent a copy of a row. The copies are in one partition, so this does not shuffle again.
        Side copies = side(common, Projections.untyped(new Projections.PairKey<>()), true);
        return rows(
                session,
                site,
                Reductions.plan(session, site, new ReduceOperator.Aggregate(ONE_PER_KEY), List.of(copies)));
    }

    /** Returns the rows of {@code node}, unchanged, that a join by their SQL keys selects. */
    private static PlanNode joinedBySqlKeys(
            EngineSession session,
            PlanNode node,
            PlanNode other,
            SerializableFunction<Object, Object> key,
            JoinType type,
            CallSite site) {
        List<Side> sides = List.of(new Side(node, key, SameValue.function(), Optional.empty()), side(other, key, true));
        return new PipeNode(
                session.newNode(),
                site,
                Reductions.plan(session, site, new ReduceOperator.Join(type), sides),
                new MapOperator<>(site.operation(), new Projections.PairValue<>()),
                Determinism.DETERMINATE);
    }

    private static Side side(PlanNode node, boolean combined) {
        return side(node, SameValue.function(), combined);
    }

    private static Side side(PlanNode node, SerializableFunction<Object, Object> key, boolean combined) {
        return new Side(
                node,
                key,
                Projections.untyped(new Projections.Constant<>(1L)),
                combined ? Optional.of(ONE_PER_KEY) : Optional.empty());
    }

    private static PlanNode rows(EngineSession session, CallSite site, PlanNode pairs) {
        return new PipeNode(
                session.newNode(),
                site,
                pairs,
                new MapOperator<>("rows of keys", new Projections.PairKey<>()),
                Determinism.DETERMINATE);
    }
}
