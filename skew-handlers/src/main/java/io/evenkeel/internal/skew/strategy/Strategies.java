package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeptRows;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.exec.operator.KeyHashBatch;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.JoinType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Dispatches the steps of a {@link Skew} to the strategies. Stateless. */
public final class Strategies implements SkewStrategies {

    @Override
    public <K, V, W> KeyedDataset<K, Object> join(
            SkewRewriting rewriting, JoinType type, KeyedDataset<K, V> left, KeyedDataset<K, W> right, Skew skew) {
        skew.steps().forEach(step -> checkJoin(rewriting.callSite(), type, step));
        JoinRewrite<K, V, W> join = new JoinRewrite<>(rewriting, type, left, right);
        inOrder(skew).forEach(join::take);
        return join.result();
    }

    @Override
    public Optional<Skew> broadcast(SkewRewriting rewriting, JoinType type, long left, long right) {
        Side small = right <= left ? Side.RIGHT : Side.LEFT;
        return AutomaticBroadcast.of(rewriting.configuration(), rewriting.slots())
                .limit(Math.min(left, right), Math.max(left, right))
                .filter(limit -> Legality.mayReplicate(type, small))
                .map(limit -> Skew.broadcast(small, limit));
    }

    @Override
    public <K, V> Optional<KeyedDataset<K, V>> withKeys(
            SkewRewriting rewriting,
            KeyedDataset<K, V> rows,
            long bytes,
            boolean isSelective,
            Dataset<KeyHashBatch> hashes) {
        return KeyFiltering.filter(rewriting, rows, bytes, isSelective, hashes);
    }

    /** Returns the steps that always apply, and then the alternatives, of which the first possible one ends the chain. */
    private static List<SkewStep> inOrder(Skew skew) {
        return skew.steps().stream()
                .sorted(Comparator.comparing(step -> !(step instanceof SkewStep.DropKeys
                        || step instanceof SkewStep.DropHottest
                        || step instanceof SkewStep.Partitions)))
                .toList();
    }

    /** Rejects steps that would change the result, before anything runs. */
    private static void checkJoin(CallSite site, JoinType type, SkewStep step) {
        if (step instanceof SkewStep.TwoStage) {
            throw misplaced(site, "two-stage aggregation does not apply to joins; use Skew.splitKeys()");
        } else if (step instanceof SkewStep.BroadcastSide broadcast) {
            broadcast
                    .side()
                    .ifPresentOrElse(
                            side -> Legality.requireReplicable(site, "a broadcast", type, side),
                            () -> Legality.requireAnyReplicable(site, "a broadcast", type));
        } else if (step instanceof SkewStep.SplitKeys) {
            Legality.requireAnyReplicable(site, "splitting hot keys", type);
        } else if (step instanceof SkewStep.SaltAll salt) {
            Legality.requireReplicable(site, "salting", type, salt.spread().other());
        }
    }

    @Override
    public <K, V, C> KeyedDataset<K, C> combine(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew) {
        skew.steps().forEach(step -> checkAggregation(rewriting.callSite(), step));
        ReduceRewrite<K, V, C> reduce = new ReduceRewrite<>(rewriting, rows);
        inOrder(skew).forEach(reduce::take);
        return reduce.result();
    }

    @Override
    public <K, V> KeyedDataset<K, Iterable<V>> group(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew) {
        skew.steps().forEach(step -> checkGrouping(rewriting.callSite(), step));
        ReduceRewrite<K, V, Object> group = new ReduceRewrite<>(rewriting, rows);
        inOrder(skew).forEach(group::take);
        return group.grouped();
    }

    private static void checkGrouping(CallSite site, SkewStep step) {
        checkAggregation(site, step);
        if (step instanceof SkewStep.TwoStage || step instanceof SkewStep.Auto) {
            throw misplaced(
                    site,
                    "all values of a key are needed at once, so two-stage aggregation does not apply; use"
                            + " aggregateByKey or reduceByKey if the values can be combined");
        }
    }

    private static void checkAggregation(CallSite site, SkewStep step) {
        if (step instanceof SkewStep.BroadcastSide
                || step instanceof SkewStep.SplitKeys
                || step instanceof SkewStep.SaltAll) {
            throw misplaced(site, "replicating one side applies only to joins; use Skew.twoStage()");
        }
    }

    private static EngineException misplaced(CallSite site, String what) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, site + ": " + what);
    }

    @Override
    public <K, V> KeptRows<K, V> drop(SkewRewriting rewriting, KeyedDataset<K, V> rows, SkewStep step) {
        if (step instanceof SkewStep.DropKeys drop) {
            return KeyDropping.drop(rewriting, rows, drop.keys());
        } else if (step instanceof SkewStep.DropHottest drop) {
            KeyedDataset<K, V> sampled = rewriting.materialize(rows);
            return KeyDropping.drop(rewriting, sampled, KeyDropping.hottest(rewriting, sampled, drop));
        }
        throw misplaced(rewriting.callSite(), step + " drops no keys");
    }
}
