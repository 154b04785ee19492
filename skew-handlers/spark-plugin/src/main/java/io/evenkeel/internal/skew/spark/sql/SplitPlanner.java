package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.sql.SliceCounter.Size;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.joins.BaseJoinExec;

/**
 * The cost model: chooses the hot keys and their slices, and estimates the makespan before and after.
 *
 * <p>Work is measured in uncompressed bytes: those that a task reads, and those that its joins and windows produce. A
 * key that is large in several inputs is split into a grid, as in the fragment-and-replicate join: each task reads one
 * slice of each input. Confined to the planning thread.
 */
final class SplitPlanner {

    private static final int MAX_HOT_KEYS = 64;
    private static final int MAX_TASKS_PER_CORE = 4;

    /** The cost of reading a row only to count or drop it, relative to sorting and processing it. */
    private static final double SKIP_COST = 0.15;

    /** The cost of sampling and shuffling the rows of a window, relative to the work of the hot keys. */
    private static final double CHUNKING_COST = 0.5;

    /** The fixed cost of a further stage, relative to the smallest task that is worth splitting. */
    private static final double STAGE_COST = 0.1;

    private record Candidate(UnsafeRow key, int reducer, List<Size> sizes, double produced) {
        double work() {
            return produced + sizes.stream().mapToDouble(Size::bytes).sum();
        }
    }

    private final Region region;
    private final KeyCensus census;
    private final List<Boolean> isSplittable;
    private final ExtensionSettings settings;
    private final OutputEstimate output;
    private final int inputs;

    SplitPlanner(Region region, KeyCensus census, List<Boolean> isSplittable, ExtensionSettings settings) {
        this.region = region;
        this.census = census;
        this.isSplittable = isSplittable;
        this.settings = settings;
        this.output = new OutputEstimate(region);
        this.inputs = region.inputs().size();
    }

    /** Returns the plan, or declines if it does not pay. */
    SplitPlan plan(Suspects suspects) {
        int cores = settings.cores();
        List<Candidate> candidates = new ArrayList<>();
        double[] work = reducerWork(suspects.typicalReducer(), candidates);
        Load before = region.plannedTasks().load(work, Set.of());
        double target = Math.max(settings.minTaskBytes() / 4, before.total() / cores / 2);
        candidates.sort(Comparator.comparingDouble(candidate -> -candidate.work()));

        List<HotKey> keys = new ArrayList<>();
        Set<Integer> reducers = new HashSet<>();
        Load hot = Load.NONE;
        double remainder = 0;
        double largestUnsplit = 0;
        for (Candidate candidate : candidates) {
            int reducer = candidate.reducer();
            boolean isAllowed = suspects.reducers().contains(reducer)
                    && keys.size() < MAX_HOT_KEYS
                    && !(region.isSort() && reducers.contains(reducer));
            List<List<Slice>> slices = isAllowed && candidate.work() > target ? slices(candidate, target) : List.of();
            if (slices.stream().anyMatch(parts -> parts.size() > 1)) {
                List<Long> rows = candidate.sizes().stream().map(Size::rows).toList();
                keys.add(new HotKey(candidate.key(), reducer, rows, slices));
                hot = hot.plus(load(candidate, slices));
                remainder += (reducers.add(reducer) ? work[reducer] : 0) - candidate.work();
            } else if (reducers.contains(reducer)) {
                largestUnsplit = Math.max(largestUnsplit, candidate.work());
            }
        }
        Declined.unless(!keys.isEmpty(), "no single key is large enough to be split");

        int remainderTasks = region.isSort() ? reducers.size() : (int) (1 + Math.max(0, remainder) / target);
        Load after = region.plannedTasks()
                .load(work, reducers)
                .plus(hot)
                .plus(new Load(remainder, Math.max(largestUnsplit, remainder / remainderTasks)));
        double ratio = (after.makespan(cores) + preparation(reducers, hot)) / before.makespan(cores);
        Declined.unless(
                ratio <= Load.REQUIRED_RATIO,
                "on " + cores + " cores, a rewrite would take " + Math.round(100 * ratio) + " % of the time");
        return new SplitPlan(keys, remainderTasks, before.largest(), after.largest(), ratio);
    }

    /** Returns the work of each reducer, and lists the frequent keys of those that were counted. */
    private double[] reducerWork(int typical, List<Candidate> candidates) {
        double[] work = new double[region.inputs().get(0).reducers()];
        for (int reducer : census.reducers()) {
            double[] otherRows = new double[inputs];
            for (int i = 0; i < inputs; i++) {
                work[reducer] += census.size(i, reducer).bytes();
                otherRows[i] = census.size(i, reducer).rows();
            }
            census.keys(reducer).forEach((key, sizes) -> {
                double[] rows = sizes.stream().mapToDouble(Size::rows).toArray();
                Candidate candidate = new Candidate(key, reducer, sizes, output.ofKey(rows, key.anyNull()));
                candidates.add(candidate);
                work[reducer] += candidate.produced();
                Arrays.setAll(otherRows, i -> otherRows[i] - rows[i]);
            });
            work[reducer] += output.ofRareKeys(otherRows);
        }
        // The other reducers share the bytes that were not counted, and produce as much per byte as the typical one.
        double typicalBytes = IntStream.range(0, inputs)
                .mapToDouble(i -> census.size(i, typical).bytes())
                .sum();
        double workPerByte = typicalBytes == 0 ? 1 : work[typical] / typicalBytes;
        for (int i = 0; i < inputs; i++) {
            ShuffleInput input = region.inputs().get(i);
            double bytes = input.totalBytes();
            double compressed = input.totalCompressedBytes();
            for (int reducer : census.reducers()) {
                bytes -= census.size(i, reducer).bytes();
                compressed -= input.compressedBytes(reducer);
            }
            double scale = workPerByte * Math.max(0, bytes) / Math.max(1, compressed);
            for (int reducer = 0; reducer < work.length; reducer++) {
                work[reducer] += census.reducers().contains(reducer) ? 0 : scale * input.compressedBytes(reducer);
            }
        }
        return work;
    }

    /** Refines the grid of a key, always along the input where that helps most, until its tasks are small enough. */
    @SuppressWarnings("ReferenceEquality") // the array is replaced when a finer split gains
    private List<List<Slice>> slices(Candidate key, double target) {
        int[] parts = new int[inputs];
        Arrays.fill(parts, 1);
        int maxTasks = MAX_TASKS_PER_CORE * settings.cores();
        if (key.key().anyNull()) {
            // Nulls match nothing, so each input is split on its own.
            double scale = key.work() / (key.work() - key.produced());
            Arrays.setAll(parts, i -> (int) Math.min(
                    (double) maxParts(key, i), 1 + scale * key.sizes().get(i).bytes() / target));
        }
        while (!key.key().anyNull() && taskWork(key, parts) > target) {
            int[] best = parts;
            double bestGain = 0.2;
            for (int i = 0; i < inputs; i++) {
                int[] finer = parts.clone();
                finer[i] = (int) Math.min(maxParts(key, i), parts[i] + 1L + parts[i] / 8);
                // 1 if the tasks shrink in proportion to their number, 0 if they do not shrink.
                double gain =
                        Math.log(taskWork(key, parts) / taskWork(key, finer)) / Math.log((double) finer[i] / parts[i]);
                if (finer[i] > parts[i]
                        && gain > bestGain
                        && Arrays.stream(finer).asDoubleStream().reduce(1, (a, b) -> a * b) <= maxTasks) {
                    best = finer;
                    bestGain = gain;
                }
            }
            if (best == parts) {
                break;
            }
            parts = best;
        }
        List<List<Slice>> slices = new ArrayList<>();
        for (int i = 0; i < inputs; i++) {
            ShuffleInput input = region.inputs().get(i);
            slices.add(
                    parts[i] == 1
                            ? List.of(new Slice(key.reducer(), 0, input.mappers(), 0, 1, 1))
                            : Slice.divide(
                                    key.reducer(),
                                    census.weights(i, key.reducer(), key.key()),
                                    parts[i],
                                    mayStripe(input)));
        }
        return slices;
    }

    /** Rows that are only the key are all equal, so their hash does not divide them. */
    private static boolean mayStripe(ShuffleInput input) {
        return input.isExact() && !input.hasOnlyKeyColumns();
    }

    private long maxParts(Candidate key, int index) {
        ShuffleInput input = region.inputs().get(index);
        long rows = Math.max(1, key.sizes().get(index).rows());
        return !isSplittable.get(index) ? 1 : mayStripe(input) ? rows : Math.min(rows, input.mappers());
    }

    private double taskWork(Candidate key, int[] parts) {
        double read = 0;
        double produced = key.produced();
        for (int i = 0; i < inputs; i++) {
            int mappers = region.inputs().get(i).mappers();
            read += readWork(key, i, 1.0 / parts[i], 1.0 / Math.min(parts[i], mappers));
            produced /= parts[i];
        }
        return read + produced;
    }

    /** Returns the work of reading a share of a reducer and of keeping a share of the key's rows. */
    private double readWork(Candidate key, int input, double keptShare, double readShare) {
        return (1 - SKIP_COST) * key.sizes().get(input).bytes() * keptShare
                + SKIP_COST * census.size(input, key.reducer()).bytes() * readShare;
    }

    private Load load(Candidate key, List<List<Slice>> slices) {
        double tasks = slices.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
        double total = key.produced();
        double largestRead = 0;
        double largestShare = 1;
        Load independent = Load.NONE;
        for (int i = 0; i < inputs; i++) {
            int input = i;
            DoubleSummaryStatistics reads = slices.get(i).stream()
                    .mapToDouble(slice -> readWork(key, input, slice.share(), slice.share() * slice.stripes()))
                    .summaryStatistics();
            total += reads.getAverage() * tasks;
            largestRead += reads.getMax();
            largestShare *=
                    slices.get(i).stream().mapToDouble(Slice::share).max().orElse(1);
            double scale = key.work() / (key.work() - key.produced());
            independent = independent.plus(new Load(scale * reads.getSum(), scale * reads.getMax()));
        }
        return key.key().anyNull() ? independent : new Load(total, largestRead + key.produced() * largestShare);
    }

    /** Returns the time of the stages that run before the rewritten one, including the census. */
    private double preparation(Set<Integer> reducers, Load hot) {
        Load pass = Load.NONE;
        for (int reducer : reducers) {
            for (int i = 0; i < inputs; i++) {
                double bytes = SKIP_COST * census.size(i, reducer).bytes();
                double share = census.slices(i, reducer).stream()
                        .mapToDouble(Slice::share)
                        .max()
                        .orElse(1);
                pass = pass.plus(new Load(bytes, bytes * share));
            }
        }
        int windows = region.operators(Operator.WINDOW).size();
        long markedJoins = region.operators(Operator.JOIN).stream()
                .map(join -> new Join((BaseJoinExec) join))
                .filter(join ->
                        join.node().condition().isDefined() && (join.tracksMatches(true) || join.tracksMatches(false)))
                .count();
        long stages = 2
                + 3L * windows
                + markedJoins
                + region.operators(Operator.AGGREGATE).size();
        // Windows are evaluated twice, and so are joins whose matches are combined over tasks.
        return 2 * pass.makespan(settings.cores())
                + (Math.min(1, windows) + CHUNKING_COST * windows + markedJoins) * hot.makespan(settings.cores())
                + STAGE_COST * settings.minTaskBytes() * stages;
    }
}
