package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.KeyDistribution;
import io.evenkeel.dataset.KeyShare;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.plan.JoinType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sampled key counts of a join, and whether they are to be spread over several reducers, which depends on how many
 * there are. Immutable.
 */
final class SplitKeyJoin {

    /** Keys are spread if a reducer would get more than this multiple of an even share. */
    private static final double HOT_FROM = 1.5;

    private final JoinType type;
    private final int mostCells;

    /** The keys with most rows, by hash; without null keys that match nothing, which are spread in any case. */
    private final Map<Long, KeyCounts> keys;

    private final double nulls;

    /** The total work of the join. */
    private final double work;

    private SplitKeyJoin(JoinType type, int mostCells, Map<Long, KeyCounts> keys, double nulls, double work) {
        this.type = type;
        this.mostCells = mostCells;
        this.keys = Map.copyOf(keys);
        this.nulls = nulls;
        this.work = work;
    }

    /** Samples both sides. */
    static <K> SplitKeyJoin sample(
            SkewRewriting rewriting,
            JoinType type,
            KeyedDataset<K, ?> left,
            KeyedDataset<K, ?> right,
            SkewStep.SplitKeys step) {
        KeyDistribution<K> lefts = rewriting.sample(left, step.sampleFraction());
        KeyDistribution<K> rights = rewriting.sample(right, step.sampleFraction());
        Map<Long, KeyCounts> keys = counts(lefts, rights, step.hotKeys());
        KeyCounts nulls = type.matchesNull() ? null : keys.remove(StructuralHash.hash(null));
        double otherLefts = lefts.rows();
        double otherRights = rights.rows();
        double work = 0;
        for (KeyCounts counts : keys.values()) {
            otherLefts -= counts.left();
            otherRights -= counts.right();
            work += counts.work(type);
        }
        work += Math.max(0, otherLefts) + Math.max(0, otherRights);
        if (type.emitsPairs()) { // each of the other rows is assumed to have one match
            work += Math.max(0, Math.max(otherLefts, otherRights));
        }
        return new SplitKeyJoin(type, step.maxSalts(), keys, nulls == null ? 0 : nulls.left() + nulls.right(), work);
    }

    private static <K> Map<Long, KeyCounts> counts(KeyDistribution<K> lefts, KeyDistribution<K> rights, int most) {
        Map<Long, KeyCounts> counts = new HashMap<>();
        for (List<KeyShare<K>> keys : List.of(lefts.keys(), rights.keys())) {
            keys.stream().limit(most).forEach(key -> counts.put(key.hash(), new KeyCounts(1, 1)));
        }
        for (KeyShare<K> key : lefts.keys()) {
            counts.computeIfPresent(key.hash(), (hash, known) -> new KeyCounts(key.rows(), known.right()));
        }
        for (KeyShare<K> key : rights.keys()) {
            counts.computeIfPresent(key.hash(), (hash, known) -> new KeyCounts(known.left(), key.rows()));
        }
        return counts;
    }

    /** Returns whether one of {@code reducers} reducers would have much more work than the others. */
    boolean isSkewed(int reducers) {
        double share = share(reducers);
        double[] loads = new double[reducers];
        double others = work;
        for (Map.Entry<Long, KeyCounts> key : keys.entrySet()) {
            double ofKey = key.getValue().work(type);
            loads[StructuralHash.reducer(key.getKey(), reducers)] += ofKey;
            others -= ofKey;
        }
        double most = nulls;
        for (double load : loads) {
            most = Math.max(most, load);
        }
        return most + others / reducers > HOT_FROM * share;
    }

    /** Returns the counted keys, spread over {@code reducers} reducers. */
    Grids grids(int reducers) {
        return Grids.of(CellPlacement.place(type, keys, share(reducers), reducers, mostCells));
    }

    private double share(int reducers) {
        return Math.max(1, work / reducers);
    }
}
