package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.plan.JoinType;
import java.util.OptionalInt;

/**
 * A join under salted keys: rows of the keys that are spread are distributed over the cells of a grid and copied to
 * those of the rows that they match; all others are joined as usual, in the same shuffle. Stateless.
 */
final class SaltedJoin {

    private SaltedJoin() {}

    /** Spreads all rows of one side, and copies all of the other as often. */
    static <K> KeyedDataset<K, Object> spreadAll(
            SkewRewriting rewriting,
            JoinType type,
            KeyedDataset<K, ?> left,
            KeyedDataset<K, ?> right,
            Side spread,
            int salts,
            OptionalInt partitions) {
        Grid grid = spread == Side.LEFT ? new Grid(salts, 1) : new Grid(1, salts);
        return join(rewriting, type, left, right, Grids.ofAll(grid), partitions);
    }

    /** Spreads keys according to the grids, and null keys that match nothing over all reducers. */
    static <K> KeyedDataset<K, Object> join(
            SkewRewriting rewriting,
            JoinType type,
            KeyedDataset<K, ?> left,
            KeyedDataset<K, ?> right,
            Grids grids,
            OptionalInt partitions) {
        int reducers = partitions.orElseGet(() -> rewriting.shufflePartitions(left, right));
        boolean spreadsNulls = !type.matchesNull();
        return rewriting.pipe(
                rewriting.join(
                        type,
                        salted(rewriting, left, Side.LEFT, grids, reducers, spreadsNulls),
                        salted(rewriting, right, Side.RIGHT, grids, reducers, spreadsNulls),
                        partitions),
                new StripOperator<>());
    }

    private static <K, V> KeyedDataset<SaltedKey, V> salted(
            SkewRewriting rewriting,
            KeyedDataset<K, V> rows,
            Side side,
            Grids grids,
            int reducers,
            boolean spreadsNulls) {
        return rewriting.pipe(
                rows,
                new SpreadOperator<>(
                        "salt " + grids.describe(), side, grids, rewriting.determinism(rows), reducers, spreadsNulls));
    }
}
