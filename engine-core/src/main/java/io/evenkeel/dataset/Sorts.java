package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.LimitOperator;
import io.evenkeel.internal.exec.operator.TopOperator;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.sort.Ordering;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Plans global sorts, limits, and the top-n that a limit makes of a sort. Stateless. */
final class Sorts {

    /** A larger limit reads a full sort, which is faster than a large heap and a single reducer. */
    static final int MAX_TOP_ROWS = 10_000;

    private Sorts() {}

    static PlanNode byFields(Dataset<?> rows, CallSite site, List<Ordering<?>> orderings) {
        SortKey key = SortKey.of(orderings, rows.node);
        return byKey(rows, site, key.function(), key.order());
    }

    /** @param order a serializable comparator of the rows */
    static PlanNode byComparator(Dataset<?> rows, CallSite site, Comparator<?> order) {
        return order instanceof Ordering<?> fields
                ? byFields(rows, site, List.of(fields))
                : byKey(rows, site, SameValue.function(), untyped(order));
    }

    static PlanNode byKey(Dataset<?> rows, CallSite site, SerializableFunction<?, ?> key, Comparator<Object> order) {
        EngineSession session = rows.session;
        Partitioning ranges = new Partitioning.Range(session.shufflePartitions(rows.node), order);
        Side side = KeyedDataset.projected(session, rows.node, site, key, SameValue.function())
                .forRangeSampling(site)
                .side(Optional.empty());
        return Reductions.plan(session, site, ReduceOperator.Sort.inOrder(order), List.of(side), ranges);
    }

    @SuppressWarnings("unchecked") // the public API has checked the types
    static Comparator<Object> untyped(Comparator<?> order) {
        return (Comparator<Object>) order;
    }

    /** Returns the exchange of a global sort that no job has sampled yet; empty for any other plan. */
    static Optional<ExchangeNode> unsampledExchange(PlanNode plan) {
        return plan instanceof ReduceNode reduce
                        && reduce.exchanges().get(0).partitioning() instanceof Partitioning.Range range
                        && reduce.operator().equals(ReduceOperator.Sort.inOrder(range.order()))
                        && range.partitions() > 1
                        && range.bounds().get() == null
                ? Optional.of(reduce.exchanges().get(0))
                : Optional.empty();
    }

    /** Limits each partition, gathers the remaining rows in one, and limits that. */
    static PlanNode limit(Dataset<?> rows, CallSite site, long count) {
        if (count < 0) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": a limit cannot be negative: " + count);
        }
        EngineSession session = rows.session;
        PlanNode gathered;
        if (count <= MAX_TOP_ROWS
                && rows.node instanceof ReduceNode reduce
                && reduce.operator() instanceof ReduceOperator.Sort sort
                && reduce.exchanges().get(0).partitioning() instanceof Partitioning.Range
                && !session.optimizer().caches().isPersisted(reduce)) {
            gathered = top(session, site, reduce.exchanges().get(0), sort.order(), (int) count);
        } else {
            PlanNode firsts = rows.pipeInOrder(site, new LimitOperator<>(count, false));
            SerializableFunction<Object, Object> oneKey = new Projections.Constant<>(0).untyped();
            Side side = new Side(firsts, oneKey, SameValue.function(), Optional.empty());
            gathered = Reductions.plan(
                    session, site, new ReduceOperator.Rows(), List.of(side), new Partitioning.Hash(1, true));
        }
        // With a call site of its own, withPartitions rejects this node rather than split the gathered rows.
        CallSite last = new CallSite(site.operation(), site.place());
        return new Dataset<>(session, gathered).pipeInOrder(last, new LimitOperator<>(count, true));
    }

    private static PlanNode top(
            EngineSession session, CallSite site, ExchangeNode sorted, Comparator<Object> order, int count) {
        // The rows are read once, so the temporary cache for the sampling job is not needed.
        PlanNode input =
                sorted.input() instanceof CacheNode cache && cache.isReplaceable() ? cache.input() : sorted.input();
        PlanNode pairs = KeyedDataset.projected(session, input, site, sorted.key(), sorted.value()).node;
        PlanNode best = new Dataset<>(session, pairs).pipeInOrder(site, new TopOperator(count, order));
        Side side = new Side(
                best,
                Projections.untyped(new Projections.PairKey<>()),
                Projections.untyped(new Projections.PairValue<>()),
                Optional.empty());
        Partitioning single = new Partitioning.Range(1, order).withPartitions(1);
        return Reductions.plan(session, site, ReduceOperator.Sort.inOrder(order), List.of(side), single);
    }
}
