package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.join.BroadcastJoinOperator;
import io.evenkeel.internal.exec.join.ConditionalBroadcastOperator;
import io.evenkeel.internal.exec.operator.KeyHashBatch;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.optimizer.PlanContext;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives the optimizer access to a session and its join strategies. Thread-safe. */
final class SessionPlanContext implements PlanContext {

    private final EngineSession session;
    private final @Nullable SkewStrategies strategies;

    /** @param strategies null if the module that implements them is not on the class path */
    SessionPlanContext(EngineSession session, @Nullable SkewStrategies strategies) {
        this.session = session;
        this.strategies = strategies;
    }

    @Override
    public NodeId newNode() {
        return session.newNode();
    }

    @Override
    public CacheNode cacheLike(CacheNode original, PlanNode input) {
        return session.materializations().replaceableCache(original.callSite(), input);
    }

    @Override
    public ExchangeNode exchangeLike(
            ExchangeNode original, PlanNode input, SerializableFunction<?, ?> key, SerializableFunction<?, ?> value) {
        ExchangeNode copy =
                session.exchange(original.callSite(), input, key, value, original.partitioning(), original.combiner());
        return session.optimizer().reuseExchange().ofCopy(copy, original);
    }

    @Override
    public ExchangeNode exchangeLike(ExchangeNode original, Partitioning partitioning) {
        ExchangeNode copy = session.exchange(
                original.callSite(),
                original.input(),
                original.key(),
                original.value(),
                partitioning,
                original.combiner());
        return session.optimizer().reuseExchange().ofCopy(copy, original);
    }

    @Override
    public int waveSize() {
        return session.waveSize();
    }

    @Override
    public ExchangeNode combiningExchange(
            CallSite site,
            PlanNode input,
            MergeOperator.KeyedSide side,
            Partitioning partitioning,
            Combiner<Object, Object> combiner) {
        return session.exchange(site, input, side.key(), side.value(), partitioning, Optional.of(combiner));
    }

    @Override
    public <R> void run(
            PlanNode plan,
            PartitionAction<Object, R> action,
            List<PartitionIndex> partitions,
            CallSite site,
            ResultHandler<R> results) {
        session.run(plan, action, partitions, site, results);
    }

    @Override
    public long[] countRows(PlanNode plan, CallSite site) {
        TreeMap<PartitionIndex, Long> counts = new TreeMap<>();
        session.<Object, Long>runAsPlanned(plan, Actions.countEach(), site, counts::put);
        return counts.values().stream().mapToLong(Long::longValue).toArray();
    }

    @Override
    public long measure(PlanNode plan, int partitions, SerializableFunction<Object, Object> part, CallSite site) {
        AtomicLong bytes = new AtomicLong();
        run(
                plan,
                Actions.measure(part),
                IntStream.range(0, partitions).mapToObj(PartitionIndex::new).toList(),
                site,
                (partition, size) -> bytes.addAndGet(size));
        return bytes.get();
    }

    @Override
    public boolean favorsBroadcast(PlanNode join, long leftBytes, long rightBytes) {
        return broadcast(join, leftBytes, rightBytes).isPresent();
    }

    @Override
    public BroadcastAttempt broadcastJoin(
            ReduceNode join, PlanNode leftPairs, PlanNode rightPairs, long leftBytes, long rightBytes) {
        Skew skew = broadcast(join, leftBytes, rightBytes).orElseThrow();
        SessionSkewContext rewriting = new SessionSkewContext(session, join.callSite());
        KeyedDataset<Object, Object> left = keyed(leftPairs);
        KeyedDataset<Object, Object> right = keyed(rightPairs);
        KeyedDataset<Object, Object> joined =
                session.strategies(join.callSite()).join(rewriting, type(join), left, right, skew);
        Map<Integer, PlanNode> copies = new TreeMap<>();
        rewriting.temporaryCopy(left).ifPresent(copy -> copies.put(0, copy));
        rewriting.temporaryCopy(right).ifPresent(copy -> copies.put(1, copy));
        PlanNode result = join.operator() instanceof ReduceOperator.ConditionalJoin conditional
                ? withCondition(
                        join, conditional, joined.node, left, right.readFrom(copies.getOrDefault(1, right.node)))
                : joined.node;
        return new BroadcastAttempt(result, rewriting.lastJobPlan(), copies);
    }

    /** Replaces the left outer join that a strategy has planned by a conditional join with the same strategy. */
    private PlanNode withCondition(
            ReduceNode join,
            ReduceOperator.ConditionalJoin operator,
            PlanNode planned,
            KeyedDataset<Object, Object> left,
            KeyedDataset<Object, Object> right) {
        if (planned instanceof PipeNode pipe && pipe.operator() instanceof BroadcastJoinOperator<?, ?> probe) {
            Operator<?, ?> conditional = new ConditionalBroadcastOperator(
                    operator.type(), operator.match(), probe.side(), probe.buildBytes());
            return new PipeNode(session.newNode(), pipe.callSite(), pipe.input(), conditional, pipe.promise());
        }
        return Reductions.plan(
                session,
                join.callSite(),
                operator,
                List.of(left.side(Optional.empty()), right.side(Optional.empty())),
                join.exchanges().get(0).partitioning());
    }

    @Override
    public void retain(PlanNode cache) {
        session.materializations().retain(cache);
    }

    @Override
    public void expire(PlanNode cache) {
        session.materializations().expire(cache);
    }

    @Override
    public Optional<PlanNode> filterByKeys(
            CallSite site, PlanNode pairs, long bytes, boolean isSelective, PlanNode keyHashes) {
        return Optional.ofNullable(strategies)
                .flatMap(found -> found.withKeys(
                        new SessionSkewContext(session, site),
                        keyed(pairs),
                        bytes,
                        isSelective,
                        new Dataset<KeyHashBatch>(session, keyHashes)))
                .map(filtered -> filtered.node);
    }

    private Optional<Skew> broadcast(PlanNode join, long leftBytes, long rightBytes) {
        return Optional.ofNullable(strategies)
                .flatMap(found -> found.broadcast(
                        new SessionSkewContext(session, join.callSite()), type(join), leftBytes, rightBytes));
    }

    /** Unfolds the projection, so that a shuffle of these pairs reads keys and values without creating them. */
    private KeyedDataset<Object, Object> keyed(PlanNode pairs) {
        if (pairs instanceof PipeNode pipe
                && pipe.operator() instanceof MapOperator<?, ?> map
                && map.function() instanceof Projections.ToPair<?, ?, ?> pair) {
            return KeyedDataset.projected(
                    session,
                    pipe.input(),
                    pipe.callSite(),
                    Projections.<Object, Object>untyped(pair.key()),
                    Projections.<Object, Object>untyped(pair.value()));
        }
        return KeyedDataset.ofPairs(session, pairs);
    }

    /** A conditional join can broadcast only its right side, with the values, as a left outer join does. */
    private static JoinType type(PlanNode join) {
        ReduceOperator operator = ReduceNode.operatorOf(join).orElseThrow();
        if (operator instanceof ReduceOperator.ConditionalJoin conditional) {
            return conditional.type().keepsRight() ? JoinType.FULL_OUTER : JoinType.LEFT_OUTER;
        }
        return ((ReduceOperator.Join) operator).type();
    }
}
