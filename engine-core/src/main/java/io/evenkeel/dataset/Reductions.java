package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.optimizer.KeyPartitioning;
import io.evenkeel.internal.optimizer.ReuseExchange;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.MergeOperator.ReduceInPlace;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Plans keyed operations, with exchanges or in place if a side is already suitably partitioned. In that case only the
 * other sides are shuffled. Stateless.
 */
final class Reductions {

    /** An existing partitioning is reused only if the default partition count is less than this multiple of its own. */
    private static final int FEWER_ACCEPTED = 10;

    private Reductions() {}

    /**
     * Plans with the existing partitioning that has the most partitions, or else with the default hash partitioning.
     */
    static PlanNode plan(EngineSession session, CallSite site, ReduceOperator operator, List<Side> sides) {
        int usual = session.shufflePartitions(sides.stream().map(Side::rows).toArray(PlanNode[]::new));
        Partitioning partitioning = sides.stream()
                .flatMap(side -> KeyPartitioning.of(side.rows(), side.key()).stream())
                .max(Comparator.comparingInt(Partitioning::partitions))
                .filter(found -> (long) found.partitions() * FEWER_ACCEPTED > usual)
                .orElse(new Partitioning.Hash(usual));
        return plan(session, site, operator, sides, partitioning);
    }

    /** Plans with the given partitioning. */
    static PlanNode plan(
            EngineSession session,
            CallSite site,
            ReduceOperator operator,
            List<Side> sides,
            Partitioning partitioning) {
        if (!operator.traits().emitsKeys()
                || sides.stream().noneMatch(side -> side.staysInPlace(session, partitioning))) {
            List<ExchangeNode> exchanges = new ArrayList<>();
            for (int side = 0; side < sides.size(); side++) {
                exchanges.add(reusedExchange(session, site, partitioning, operator, sides, side, false));
            }
            return new ReduceNode(session.newNode(), site, exchanges, operator);
        }
        List<PlanNode> inputs = new ArrayList<>();
        List<KeyedSide> projections = new ArrayList<>();
        for (Side side : sides) {
            Side placed = side.staysInPlace(session, partitioning)
                    ? side
                    : brought(
                            session,
                            site,
                            reusedExchange(session, site, partitioning, operator, sides, inputs.size(), true));
            inputs.add(placed.rows());
            projections.add(new KeyedSide(placed.key(), placed.value()));
        }
        boolean combines = sides.get(0).combiner().isPresent();
        return new MergeNode(session.newNode(), site, inputs, new ReduceInPlace(operator, projections, combines));
    }

    /** Creates the exchange of one side, and applies {@link ReuseExchange} to it. */
    private static ExchangeNode reusedExchange(
            EngineSession session,
            CallSite site,
            Partitioning partitioning,
            ReduceOperator operator,
            List<Side> sides,
            int side,
            boolean isInPlace) {
        ExchangeNode created = exchange(session, site, sides.get(side), partitioning);
        if (!(operator instanceof ReduceOperator.AnyJoin join)) {
            return created;
        }
        ReuseExchange.Reader reader = new ReuseExchange.Reader(join.type(), side, isInPlace);
        return session.optimizer()
                .reuseExchange()
                .ofJoin(created, reader, sides.get(1 - side).rows());
    }

    private static Side brought(EngineSession session, CallSite site, ExchangeNode exchange) {
        ReduceOperator reads = exchange.combiner()
                .<ReduceOperator>map(ReduceOperator.Aggregate::new)
                .orElse(new ReduceOperator.Pairs());
        PlanNode pairs = new ReduceNode(session.newNode(), site, List.of(exchange), reads);
        return Side.ofPairs(
                pairs,
                new KeyedSide(
                        Projections.untyped(new Projections.PairKey<>()),
                        Projections.untyped(new Projections.PairValue<>())));
    }

    private static ExchangeNode exchange(EngineSession session, CallSite site, Side side, Partitioning partitioning) {
        return session.exchange(site, side.rows(), side.key(), side.value(), partitioning, side.combiner());
    }

    /**
     * Replans a shuffle operation for another number of partitions. The nodes that one call created share a call site,
     * and are rebuilt together.
     */
    @SuppressWarnings("ReferenceEquality") // two calls may stand in one line
    static PlanNode repartitioned(EngineSession session, PlanNode made, int partitions) {
        CallSite site = CallSites.of("withPartitions");
        Dataset.requirePartitions(site, partitions);
        if (made instanceof PipeNode pipe && pipe.callSite() == pipe.input().callSite()) {
            PlanNode changed = repartitioned(session, pipe.input(), partitions);
            Operator<?, ?> operator = pipe.operator() instanceof RandomOperator<?, ?> sample
                    ? sample.withUnassignedOffsets()
                    : pipe.operator();
            return new PipeNode(session.newNode(), pipe.callSite(), changed, operator, pipe.promise());
        }
        if (made instanceof ReduceNode reduce) {
            Partitioning changed =
                    resized(reduce.operator(), reduce.exchanges().get(0).partitioning(), partitions);
            return plan(
                    session,
                    reduce.callSite(),
                    reduce.operator(),
                    reduce.exchanges().stream().map(Side::of).toList(),
                    changed);
        }
        if (made instanceof MergeNode merge && merge.operator() instanceof ReduceInPlace reduce) {
            Partitioning found = KeyPartitioning.of(merge, new Projections.PairKey<>())
                    .orElse(new Partitioning.Hash(merge.partitions()));
            return plan(
                    session,
                    merge.callSite(),
                    reduce.operator(),
                    sides(session, merge, reduce, partitions),
                    resized(reduce.operator(), found, partitions));
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                site + ": follows " + made.callSite() + ", which does not shuffle; call it directly after a shuffling"
                        + " operation, or use repartition(" + partitions + ")");
    }

    /**
     * Returns the partitioning of an operator for another number of partitions, whether it ran in place or not. An operator
     * that only places or sorts rows must keep its rule. Any other has inherited a custom partitioner from an input, and
     * needs only that equal keys share a partition.
     */
    private static Partitioning resized(ReduceOperator operator, Partitioning partitioning, int partitions) {
        boolean isInherited = partitioning instanceof Partitioning.Custom
                && !(operator instanceof ReduceOperator.Pairs || operator instanceof ReduceOperator.Sort);
        return isInherited ? new Partitioning.Hash(partitions, true) : partitioning.withPartitions(partitions);
    }

    /** Returns the original sides, before any was shuffled to match the others. A join of the same call is replanned too. */
    @SuppressWarnings("ReferenceEquality") // two calls may stand in one line
    private static List<Side> sides(EngineSession session, MergeNode merge, ReduceInPlace reduce, int partitions) {
        Optional<Combiner<Object, Object>> combiner =
                reduce.combinesOnMapSide() && reduce.operator() instanceof ReduceOperator.Aggregate aggregate
                        ? Optional.of(aggregate.combiner())
                        : Optional.empty();
        List<Side> sides = new ArrayList<>();
        for (int number = 0; number < merge.inputs().size(); number++) {
            PlanNode input = merge.inputs().get(number);
            KeyedSide side = reduce.sides().get(number);
            if (input instanceof ReduceNode && input.callSite() == merge.callSite() && !merge.shuffles(number)) {
                input = repartitioned(session, input, partitions);
            }
            sides.add(
                    merge.shuffles(number)
                            ? Side.of(((ReduceNode) input).exchanges().get(0))
                            : new Side(input, side.key(), side.value(), combiner));
        }
        return sides;
    }
}
