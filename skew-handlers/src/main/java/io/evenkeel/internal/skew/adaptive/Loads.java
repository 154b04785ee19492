package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuntimeStatistics;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.shuffle.MapSizes;
import io.evenkeel.internal.shuffle.MapSpan;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The {@link Load} of each partition of a site, and the thresholds that follow from their sum and the number of slots. A join is
 * assumed to return a row for each row of its preserved or larger side, and all pairs of its {@linkplain JoinKeys hot keys}.
 * Confined to one thread.
 */
final class Loads {

    /** A partition with less than this part of one slot's work is harmless, because the largest tasks start first. */
    private static final double HARMLESS = 1.0 / 8;

    /** If few partitions have rows, the typical one is no larger than this multiple of the mean. */
    private static final double MAX_ABOVE_MEAN = 1.25;

    /** Each part of a hot partition of an output becomes a file, so their number follows the slots. */
    private static final int MAX_FILES_PER_SLOT = 4;

    /** A frequent key, and the load that it is known to have in all inputs together. */
    record Key(KeyEntry entry, double load) {}

    private final ReadSite site;
    private final AdaptiveSettings settings;
    private final int slots;
    private final List<ShuffleVolume> volumes = new ArrayList<>();
    private final JoinKeys keys;
    private final double[] produced;
    private final double[] all;

    /** The loads without the pairs that the join may skip, and their sum. */
    private final double[] certain;

    private final double certainTotal;
    private final double typical;
    private final double total;

    /** The partitions that an operator in place computes without a shuffle. */
    private final BitSet inPlace = new BitSet();

    Loads(ReadSite site, RuntimeStatistics statistics, AdaptiveSettings settings) {
        this.site = site;
        this.settings = settings;
        this.slots = Math.max(1, statistics.slots());
        for (ShuffleId shuffle : site.shuffles()) {
            boolean isUnwritten = shuffle.isOfParts() && site.role().kind() == ReadSite.Kind.MATERIALIZE;
            long[] none = new long[isUnwritten ? site.reducers() : 0];
            volumes.add(isUnwritten ? new ShuffleVolume(0, none, none, KeySketch.none()) : statistics.volume(shuffle));
        }
        double upstream =
                site.inPlace().map(inputs -> upstreamLoad(inputs, statistics)).orElse(0.0);
        this.keys = JoinKeys.of(site, volumes, statistics);
        this.produced = new double[site.reducers()];
        this.all = new double[site.reducers()];
        this.certain = new double[site.reducers()];
        boolean maySkipPairs = JoinKeys.maySkipPairs(site.operator());
        double sum = 0;
        double certainSum = 0;
        for (int reducer = 0; reducer < all.length; reducer++) {
            produced[reducer] = oneToOne(reducer) + keys.extraPairs(reducer);
            double input = Load.cost(read(reducer), bytes(reducer)) + (inPlace.get(reducer) ? upstream : 0);
            all[reducer] = input + produced[reducer];
            certain[reducer] = maySkipPairs ? input + oneToOne(reducer) : all[reducer];
            sum += all[reducer];
            certainSum += certain[reducer];
        }
        this.total = sum;
        this.certainTotal = certainSum;
        this.typical = Math.min(median(), MAX_ABOVE_MEAN * total / all.length);
    }

    /** Notes which partitions stay in place, and returns the typical load of computing their inputs. */
    private double upstreamLoad(ReadSite.InPlace inputs, RuntimeStatistics statistics) {
        if (!inputs.materialized().isEmpty()) {
            inPlace.set(0, site.reducers());
            statistics
                    .planOf(inputs.materialized().get(0).site())
                    .groups()
                    .forEach(group -> inPlace.clear(group.first()));
        } else if (site.role().kind() == ReadSite.Kind.MATERIALIZE) {
            inPlace.set(0, site.reducers());
        }
        return inputs.upstream().values().stream()
                .mapToDouble(upstream -> statistics.planOf(upstream).typicalLoad())
                .sum();
    }

    private long oneToOne(int reducer) {
        if (!(site.operator() instanceof ReduceOperator.AnyJoin join)) {
            return 0;
        }
        long left = volumes.get(0).records()[reducer];
        long right = volumes.get(1).records()[reducer];
        return switch (join.type()) {
            case LEFT_OUTER, SEMI, ANTI, SUBTRACT, INTERSECT -> left;
            case RIGHT_OUTER -> right;
            case INNER, FULL_OUTER -> Math.max(left, right);
        };
    }

    /**
     * Ignores empty partitions, unless few keys are spread over any number of tasks, or there are only two partitions: a full one
     * beside an empty one would not stand out from the mean. Returns the lower one of two.
     */
    private double median() {
        boolean countsAll =
                all.length == 2 || (site.operator() instanceof ReduceOperator.Sort sort && sort.isInParts());
        double[] sorted = all.clone();
        Arrays.sort(sorted);
        int first = 0;
        while (!countsAll && first < sorted.length && sorted[first] <= 0) {
            first++;
        }
        return first == sorted.length ? 0 : sorted[(first + sorted.length - 1) / 2];
    }

    int inputs() {
        return volumes.size();
    }

    int reducers() {
        return all.length;
    }

    int slots() {
        return slots;
    }

    JoinKeys keys() {
        return keys;
    }

    ShuffleVolume volume(int input) {
        return volumes.get(input);
    }

    /** Returns the frequent keys of a reducer, the heaviest first. */
    List<Key> keysOf(int reducer) {
        Map<Long, Key> byHash = new LinkedHashMap<>();
        for (ShuffleVolume volume : volumes) {
            entries(volume, reducer).forEach(entry -> {
                Key key = new Key(entry, Load.cost(entry.recordsAtLeast(), (long) storedBytes(entry, volume)));
                byHash.merge(entry.hash(), key, Loads::sum);
            });
        }
        return byHash.values().stream()
                .sorted(Comparator.comparingDouble(Key::load).reversed())
                .toList();
    }

    private static Key sum(Key one, Key other) {
        Key larger = one.entry().recordsAtLeast() >= other.entry().recordsAtLeast() ? one : other;
        return new Key(larger.entry(), one.load() + other.load());
    }

    static Stream<KeyEntry> entries(ShuffleVolume volume, int reducer) {
        return volume.keys().entries().stream()
                .filter(key -> StructuralHash.reducer(key.hash(), volume.records().length) == reducer);
    }

    /** Converts the encoded size of a key's rows to their share of the compressed bytes. */
    static double storedBytes(KeyEntry key, ShuffleVolume volume) {
        return (double) key.bytesAtLeast() / Math.max(1, volume.keys().bytes()) * volume.totalBytes();
    }

    /** Returns the records that a reducer reads. */
    long read(int reducer) {
        long read = 0;
        for (ShuffleVolume volume : volumes) {
            read += volume.records()[reducer];
        }
        return read;
    }

    long bytes(int reducer) {
        long bytes = 0;
        for (ShuffleVolume volume : volumes) {
            bytes += volume.bytes()[reducer];
        }
        return bytes;
    }

    /** Returns the bytes of all inputs, or of the output if that has more rows. */
    double totalBytes() {
        double bytes = volumes.stream().mapToLong(ShuffleVolume::totalBytes).sum();
        double read = volumes.stream().mapToLong(ShuffleVolume::totalRecords).sum();
        double shuffled = Load.cost((long) read, (long) bytes) + read;
        double byOutput = Arrays.stream(produced).sum() / Math.max(1, read);
        return bytes * Math.max(1, inPlace.isEmpty() ? byOutput : Math.max(byOutput, total / Math.max(1, shuffled)));
    }

    Load load(int reducer) {
        return Load.of(volumes, reducer, produced[reducer]);
    }

    /**
     * Returns spans that divide one input of a reducer into parts of equal load, or none if equal numbers of rows will do. They do
     * not if some maps wrote much larger rows than others, such as the states of a hot key.
     */
    List<MapSpan> spans(int reducer, int input, int parts) {
        ShuffleVolume volume = volumes.get(input);
        IntFunction<MapSizes> sizesByMap = volume.sizesByMap();
        long rows = volume.records()[reducer];
        double rowCost = 1 + produced[reducer] / Math.max(1, rows);
        double byteCost = 1.0 / Load.BYTES_PER_UNIT;
        if (parts < 2 || sizesByMap == null || volume.bytes()[reducer] * byteCost <= rows * rowCost) {
            return List.of();
        }
        MapSizes sizes = sizesByMap.apply(reducer);
        // With many reducers, a map's few large rows are retained only as its average number of rows, which hides their
        // size.
        boolean areRowsOverstated = Arrays.stream(sizes.rows()).sum() > 2 * rows;
        return areRowsOverstated || sizes.skewOfEqualParts(parts, rowCost, byteCost) > Cut.WORTHWHILE
                ? sizes.spans(parts, rowCost, byteCost)
                : List.of();
    }

    double of(int reducer) {
        return all[reducer];
    }

    /**
     * Returns the load of a reducer for comparisons with the total or a level. If the join may skip pairs, the total is only an upper
     * bound, beside which most reducers would seem negligible. Each then has the larger of its shares with and without these pairs.
     */
    double relative(int reducer) {
        return certainTotal < total ? Math.max(all[reducer], certain[reducer] / certainTotal * total) : all[reducer];
    }

    /** Returns the level to which a reducer with rows is split so that its {@link #relative} load reaches a common one. */
    double levelOf(int reducer, double common) {
        return common * (all[reducer] / relative(reducer));
    }

    double typical() {
        return typical;
    }

    double total() {
        return total;
    }

    double largest() {
        return Arrays.stream(all).max().orElse(0);
    }

    /** Returns whether the partition's rows are in the site's shuffles, as opposed to being computed in place. */
    boolean isShuffled(int reducer) {
        return !inPlace.get(reducer);
    }

    /** Returns whether a reducer stands out so much that splitting it pays. */
    boolean isHot(int reducer) {
        return all[reducer] > settings.factor() * typical && exceedsSlot(reducer, HARMLESS) && isLarge(reducer);
    }

    /** Returns whether a reducer has enough work to outweigh the fixed cost of more tasks. */
    boolean isLarge(int reducer) {
        return bytes(reducer) >= settings.minSize().bytes()
                || Math.max((double) read(reducer), produced[reducer]) >= settings.minRecords();
    }

    /** Returns whether a reducer has more than this multiple of the work that each slot has on average. */
    boolean exceedsSlot(int reducer, double multiple) {
        return relative(reducer) > multiple * total / slots;
    }

    /** Returns the hot reducers whose rows are in the shuffles, the hottest first. */
    List<Integer> hot() {
        List<Integer> hot = new ArrayList<>();
        for (int reducer = 0; reducer < all.length; reducer++) {
            if (isShuffled(reducer) && isHot(reducer)) {
                hot.add(reducer);
            }
        }
        hot.sort((one, other) -> Double.compare(all[other], all[one]));
        return hot;
    }

    /** Returns the hot reducers, or the only one if it is large. */
    List<Integer> hotOrOnly() {
        return reducers() == 1 && isLarge(0) ? List.of(0) : hot();
    }

    /** Returns the load that a task should have: that of a typical reducer, or an even share of all. */
    double level() {
        boolean writesFiles = site.operator() instanceof ReduceOperator.Sort sort && sort.isInParts();
        int tasks = writesFiles ? Math.min(reducers(), MAX_FILES_PER_SLOT * slots) : reducers();
        return Math.max(1, Math.max(typical, 0.9 * total / Math.max(tasks, 2 * slots)));
    }

    /**
     * Returns the load that a task should have in a stage that works only on some partitions. Later stages wait for it, so it
     * should use all slots, and if possible only once.
     */
    double level(double load, int partitions) {
        double oneWave = load / Math.max(1 + slots / 2, slots - partitions + 1);
        return Math.min(level(), Math.max(oneWave, Math.max(1, settings.minRecords() / 10.0)));
    }

    /** Describes the load of a reducer, as the reason for a decision. */
    String describe(int reducer) {
        return "it has " + load(reducer) + ", a load of " + (long) all[reducer] + " where the median is "
                + (long) typical;
    }
}
