package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.HotPartition;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuntimeStatistics;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The frequent keys of a join by reducer, with their rows on both sides. The numbers are lower bounds from the sketches, or exact
 * if the first round has counted them. Immutable after construction.
 */
final class JoinKeys {

    /** The hash of the null key, which matches nothing. */
    static final long NULL_HASH = StructuralHash.hash(null);

    private static final int MAX_KEYS_PER_SIDE = 1024;

    /** A key stands out if it has this multiple of the rows of the key with {@link #ORDINARY_RANK}. */
    private static final int STANDS_OUT = 3;

    private static final int ORDINARY_RANK = 16;

    /** A key and its rows. Confined to one thread. */
    static final class Key {

        private KeyEntry entry;
        private final long[] atLeast = new long[2];
        private final long[] atMost;
        private boolean standsOut;

        private Key(KeyEntry entry, long[] untracked) {
            this.entry = entry;
            this.atMost = untracked.clone();
        }

        KeyEntry entry() {
            return entry;
        }

        boolean isNull() {
            return entry.hash() == NULL_HASH;
        }

        /** Returns whether it is far more frequent than nearly all other keys of a side. */
        boolean standsOut() {
            return standsOut;
        }

        /** Returns whether its number of rows on a side is uncertain by more than a factor of two. */
        boolean isUncertain(int side) {
            return atMost[side] > Math.max(1, 2 * atLeast[side]);
        }

        boolean isKnown(int side) {
            return atLeast[side] > 0;
        }

        long largerSide() {
            return Math.max(atLeast[0], atLeast[1]);
        }

        double pairs() {
            return isNull() ? 0 : (double) atLeast[0] * atLeast[1];
        }

        /** Returns roughly its load. */
        double load() {
            return Load.cost(atLeast[0] + atLeast[1], entry.bytesAtLeast()) + Math.max(pairs(), (double) largerSide());
        }
    }

    private final Map<Long, Key> byHash = new LinkedHashMap<>();
    private final Map<Integer, List<Key>> byReducer = new TreeMap<>();

    private JoinKeys() {}

    /** Returns the keys of a site; none unless it is a join whose work may grow with the pairs of a key. */
    static JoinKeys of(ReadSite site, List<ShuffleVolume> volumes, RuntimeStatistics statistics) {
        JoinKeys keys = new JoinKeys();
        if (site.operator() instanceof ReduceOperator.AnyJoin join
                && join.type().emitsPairs()
                && !visitsOneRow(join)) {
            long[] untracked = volumes.stream()
                    .mapToLong(volume -> volume.keys().untrackedRecords())
                    .toArray();
            keys.add(0, volumes.get(0), untracked);
            keys.add(1, volumes.get(1), untracked);
            if (!site.rounds().isEmpty()) {
                keys.addCounts(site.rounds().get(0), statistics);
            }
            keys.byHash.forEach((hash, key) -> keys.byReducer
                    .computeIfAbsent(StructuralHash.reducer(hash, site.reducers()), reducer -> new ArrayList<>())
                    .add(key));
        }
        return keys;
    }

    private static boolean visitsOneRow(ReduceOperator.AnyJoin join) {
        return join instanceof ReduceOperator.ConditionalJoin conditional
                && conditional.match().kind() == JoinMatch.Kind.AS_OF
                && conditional.match().predicate() == null;
    }

    /** Returns whether a join searches an index of each key, so that it may visit anything from none to all of its pairs. */
    static boolean maySkipPairs(ReduceOperator operator) {
        return operator instanceof ReduceOperator.ConditionalJoin join
                && join.match().kind() != JoinMatch.Kind.PREDICATE;
    }

    private void add(int side, ShuffleVolume volume, long[] untracked) {
        List<KeyEntry> entries = volume.keys().entries();
        long ordinary = ordinaryRows(volume.keys());
        for (KeyEntry entry : entries.subList(0, Math.min(entries.size(), MAX_KEYS_PER_SIDE))) {
            Key key = byHash.computeIfAbsent(entry.hash(), hash -> new Key(entry, untracked));
            // Null keys may have been spread over all reducers.
            long inReducer = volume.records()[StructuralHash.reducer(entry.hash(), volume.records().length)];
            key.atLeast[side] = Math.min(entry.recordsAtLeast(), inReducer);
            key.atMost[side] = entry.recordsAtMost();
            key.standsOut |= entry.recordsAtLeast() > STANDS_OUT * ordinary;
            boolean isWhole = entry.sample() instanceof KeySample.Whole;
            boolean wasWhole = key.entry.sample() instanceof KeySample.Whole;
            if (isWhole == wasWhole ? entry.bytesAtLeast() > key.entry.bytesAtLeast() : isWhole) {
                key.entry = entry;
            }
        }
    }

    /** Returns how many rows an unremarkable key has, or 0 if such keys are too rare to be in the sketch. */
    private static long ordinaryRows(KeySketch sketch) {
        List<KeyEntry> entries = sketch.entries();
        if (entries.size() >= ORDINARY_RANK) {
            return entries.get(ORDINARY_RANK - 1).recordsAtLeast();
        }
        long tracked = entries.stream().mapToLong(KeyEntry::recordsAtLeast).sum();
        return tracked > 0.9 * sketch.records()
                ? entries.get(entries.size() - 1).recordsAtLeast()
                : 0;
    }

    private void addCounts(ReadSite.Auxiliary round, RuntimeStatistics statistics) {
        List<HotPartition> counted = statistics.planOf(round.site()).hot();
        long[] rows = counted.isEmpty()
                ? new long[0]
                : statistics.volume(round.output()).records();
        for (HotPartition partition : counted) {
            for (int lane = 0; lane < 2 * partition.parts(); lane++) {
                Key key = byHash.get(
                        partition.keys().get(lane % partition.parts()).hash());
                int side = lane / partition.parts();
                if (key != null) {
                    key.atLeast[side] = Math.max(key.atLeast[side], rows[partition.firstLane() + lane]);
                }
            }
        }
    }

    /** Returns the reducers that have frequent keys. */
    Set<Integer> reducers() {
        return byReducer.keySet();
    }

    /** Returns the keys of a reducer that pass a test, the heaviest first. */
    List<Key> in(int reducer, Predicate<Key> test, int limit) {
        return byReducer.getOrDefault(reducer, List.of()).stream()
                .filter(test)
                .sorted(Comparator.comparingDouble(Key::load).reversed())
                .limit(limit)
                .toList();
    }

    /** Returns how many more rows the keys of a reducer produce than their larger side has. */
    double extraPairs(int reducer) {
        double extra = 0;
        for (Key key : byReducer.getOrDefault(reducer, List.of())) {
            extra += Math.max(0, key.pairs() - key.largerSide());
        }
        return extra;
    }
}
