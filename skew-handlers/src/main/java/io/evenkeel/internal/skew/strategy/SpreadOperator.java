package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Salts the keys on one side of a join: spreads its rows, and replicates them to the cells of the other side's matching
 * rows. A null key that matches nothing is spread over all parts, separately from those of the other side. Immutable.
 *
 * @param promise the determinism of the rows
 * @param reducers the reducer count; used for keys that are assigned to specific reducers, and for null keys
 * @param spreadsNulls whether null keys are spread over all reducers; otherwise they are ordinary keys
 */
record SpreadOperator<K, V>(
        String name, Side side, Grids grids, Determinism promise, int reducers, boolean spreadsNulls)
        implements Operator<Pair<K, V>, Pair<SaltedKey, V>> {

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean routesByValue() {
        return promise == Determinism.UNORDERED;
    }

    @Override
    public Salting salting() {
        return grids.spreadsAllKeys() ? Salting.ALL_KEYS : Salting.SAMPLED_KEYS;
    }

    @Override
    public Records<Pair<SaltedKey, V>> open(Records<Pair<K, V>> input, TaskContext context) throws Exception {
        Salts salts = Salts.of(promise, context);
        Places places = new Places(reducers);
        return new FlatMapOperator<Pair<K, V>, Pair<SaltedKey, V>>(row -> spread(row, salts, places))
                .open(input, context);
    }

    @SuppressWarnings("MixedMutabilityReturnType") // called for each row, and the result is only iterated
    private List<Pair<SaltedKey, V>> spread(Pair<K, V> row, Salts salts, Places places) {
        @Nullable Object key = row.key();
        if (key == null && spreadsNulls) {
            int part = places.partOfNulls(salts.next(0, row.value(), reducers), side);
            return List.of(new Pair<>(new SaltedKey(null, part), row.value()));
        }
        long hash = StructuralHash.hash(key);
        Grid grid = grids.of(hash);
        if (grid.isWhole()) {
            return List.of(new Pair<>(new SaltedKey(key, 0), row.value()));
        }
        boolean isLeft = side == Side.LEFT;
        int lines = isLeft ? grid.lines() : grid.columns();
        int copies = isLeft ? grid.columns() : grid.lines();
        int line = salts.next(hash, row.value(), lines);
        List<Pair<SaltedKey, V>> rows = new ArrayList<>(copies);
        for (int copy = 0; copy < copies; copy++) {
            int cell = isLeft ? grid.cell(line, copy) : grid.cell(copy, line);
            rows.add(new Pair<>(new SaltedKey(key, places.part(key, hash, grid, cell)), row.value()));
        }
        return rows;
    }
}
