package io.evenkeel.internal.skew.strategy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.plan.JoinType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Applies the steps of a strategy chain to a join. Confined to the thread that calls the operation. */
final class JoinRewrite<K, V, W> {

    private final SkewRewriting rewriting;
    private final JoinType type;
    private KeyedDataset<K, V> left;
    private KeyedDataset<K, W> right;
    private OptionalInt partitions = OptionalInt.empty();
    private Optional<KeyedDataset<K, Object>> joined = Optional.empty();

    JoinRewrite(SkewRewriting rewriting, JoinType type, KeyedDataset<K, V> left, KeyedDataset<K, W> right) {
        this.rewriting = rewriting;
        this.type = type;
        this.left = left;
        this.right = right;
    }

    /** Applies a step, unless an earlier one has already built the join. */
    void take(SkewStep step) {
        if (joined.isPresent()) {
            return;
        }
        if (step instanceof SkewStep.DropKeys drop) {
            drop(drop.keys());
        } else if (step instanceof SkewStep.DropHottest drop) {
            left = rewriting.materialize(left);
            drop(KeyDropping.hottest(rewriting, left, drop));
        } else if (step instanceof SkewStep.Partitions wanted) {
            partitions = OptionalInt.of(wanted.partitions());
        } else if (step instanceof SkewStep.BroadcastSide broadcast) {
            broadcast(broadcast);
        } else if (step instanceof SkewStep.SplitKeys split) {
            left = rewriting.materialize(left);
            right = rewriting.materialize(right);
            split(SplitKeyJoin.sample(rewriting, type, left, right, split));
        } else if (step instanceof SkewStep.SaltAll salt) {
            joined = Optional.of(
                    SaltedJoin.spreadAll(rewriting, type, left, right, salt.spread(), salt.salts(), partitions));
        } else if (step instanceof SkewStep.Auto) {
            auto();
        }
    }

    /** Tries each side that may be broadcast. A side that turns out too large is read again by a later step. */
    private void broadcast(SkewStep.BroadcastSide step) {
        long limit = step.threshold()
                .orElseGet(
                        () -> StrategySettings.from(rewriting.configuration()).broadcastThreshold())
                .bytes();
        if (mayBroadcast(step, Side.RIGHT)) {
            right = rewriting.materialize(right);
            joined = BroadcastJoin.join(rewriting, type, Side.RIGHT, right, left, limit);
        }
        if (joined.isEmpty() && mayBroadcast(step, Side.LEFT)) {
            left = rewriting.materialize(left);
            joined = BroadcastJoin.join(rewriting, type, Side.LEFT, left, right, limit);
        }
    }

    private boolean mayBroadcast(SkewStep.BroadcastSide step, Side side) {
        return step.side().orElse(side) == side && Legality.mayReplicate(type, side);
    }

    private void drop(List<Object> keys) {
        left = KeyDropping.drop(rewriting, left, keys).rows();
        right = KeyDropping.drop(rewriting, right, keys).rows();
    }

    /** Spreads keys where reducers would be skewed, and leaves the join to later steps where they would not. */
    private void split(SplitKeyJoin keys) {
        int reducers = partitions.orElseGet(() -> rewriting.shufflePartitions(left, right));
        if (keys.isSkewed(reducers)) {
            joined = Optional.of(SaltedJoin.join(rewriting, type, left, right, keys.grids(reducers), partitions));
        }
    }

    /** Tries a broadcast and then splitting, as far as each is legal. */
    private void auto() {
        if (Legality.mayReplicate(type, Side.LEFT) || Legality.mayReplicate(type, Side.RIGHT)) {
            ByteSize threshold = AutomaticBroadcast.of(rewriting.configuration(), rewriting.slots())
                    .limit();
            take(new SkewStep.BroadcastSide(Optional.empty(), Optional.of(threshold)));
            take(Defaults.SPLIT);
        }
    }

    KeyedDataset<K, Object> result() {
        return joined.orElseGet(() -> rewriting.join(type, left, right, partitions));
    }
}
