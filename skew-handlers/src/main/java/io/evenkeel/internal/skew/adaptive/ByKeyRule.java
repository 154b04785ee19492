package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.HotPartition;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.plan.adapt.RuntimeStatistics;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a hot partition of a join key by key. Two rounds move the rows of each hot key, one round per side, to a lane of their own,
 * and all other rows to the rest lane. The rows of one key can be split on every side that is known to have it, whatever the join
 * type. Only partitions for which {@link SplitRule} would do badly are shuffled again in this way. Immutable.
 */
record ByKeyRule(AdaptiveSettings settings) {

    private static final int MAX_KEYS = 64;

    /** Plans the round that isolates the hot keys of one side. */
    ReadPlan isolate(ReadSite site, Loads loads, RuntimeStatistics statistics) {
        int side = site.role().index() - 1;
        List<HotPartition> hot = side == 0
                ? select(site, loads)
                : statistics.planOf(site.rounds().get(1).site()).hot();
        double all = hot.stream()
                .mapToDouble(partition -> Load.cost(loads.read(partition.reducer()), loads.bytes(partition.reducer())))
                .sum();
        double level = loads.level(all, 2 * hot.size());
        List<ReadGroup> groups = new ArrayList<>();
        for (HotPartition partition : hot) {
            Load load = loads.load(partition.reducer());
            int parts = Cut.bounded(
                    load.input(side) / level,
                    Math.min(settings.maxParts(), load.maxParts().applyAsLong(side)));
            groups.add(ReadGroup.of(
                    partition.reducer(), partition.reading(site.shuffles().get(side), parts, 0), 0));
        }
        return new ReadPlan(groups, List.of(), hot, 0);
    }

    private List<HotPartition> select(ReadSite site, Loads loads) {
        List<HotPartition> selected = new ArrayList<>();
        double bytesLeft = settings.byKeyMaxReplication() * loads.totalBytes();
        int lane = 0;
        for (int reducer : settings.byKey() ? loads.hot() : List.<Integer>of()) {
            List<KeyEntry> keys = loads.keys().in(reducer, key -> key.load() >= loads.level() / 4, MAX_KEYS).stream()
                    .map(JoinKeys.Key::entry)
                    .toList();
            int lanes = keys.size() + HotPart.COMMON_LANES;
            if (!keys.isEmpty()
                    && needsIsolation(site, loads, reducer)
                    && loads.bytes(reducer) <= bytesLeft
                    && lane + lanes <= site.lanes()) {
                selected.add(new HotPartition(
                        reducer, site.reducers(), loads.read(reducer), keys, keys.size(), lane, false));
                bytesLeft -= loads.bytes(reducer);
                lane += lanes;
            }
        }
        selected.sort(Comparator.comparingInt(HotPartition::reducer));
        return selected;
    }

    /**
     * Returns whether a large input must not be read in parts, or whether the load is nearly all output: the few rows that produce
     * it might then fall into few of the parts. A partition that one slot can finish in time is not worth the extra stages.
     */
    private boolean needsIsolation(ReadSite site, Loads loads, int reducer) {
        Load load = loads.load(reducer);
        int[] large = IntStream.range(0, 2)
                .filter(side -> load.input(side) > loads.level())
                .toArray();
        boolean isSplittable = settings.split()
                && large.length > 0
                && IntStream.of(large).allMatch(side -> site.mayBeSplit(side, reducer));
        boolean helps = site.operator() instanceof ReduceOperator.Join
                || (large.length == 0 && !site.splittable().isEmpty());
        return helps && !isSplittable && loads.exceedsSlot(reducer, 1);
    }

    /** Returns the groups that join the lanes of isolated partitions. */
    Map<Integer, ReadGroup> join(
            ReadSite site, Loads loads, double level, RuntimeStatistics statistics, List<RuleOutcome> outcomes) {
        Map<Integer, ReadGroup> groups = new TreeMap<>();
        List<HotPartition> isolated =
                statistics.planOf(site.rounds().get(1).site()).hot();
        List<ShuffleId> shuffles =
                List.of(site.rounds().get(1).output(), site.rounds().get(2).output());
        List<ShuffleVolume> volumes = isolated.isEmpty()
                ? List.of()
                : shuffles.stream().map(statistics::volume).toList();
        for (HotPartition partition : isolated) {
            LaneTasks tasks = new LaneTasks(
                    site, partition, shuffles, volumes, loads.levelOf(partition.reducer(), level), settings);
            groups.put(partition.reducer(), tasks.group());
            String keys = partition.parts() == 1 ? "a hot key" : partition.parts() + " hot keys";
            String change = "partition " + partition.reducer() + " is split into " + tasks.keyTasks + " tasks for "
                    + keys + ", and " + (tasks.restTasks == 1 ? "one task" : tasks.restTasks + " tasks")
                    + " for all others";
            outcomes.add(new RuleOutcome("by-key", true, change, loads.describe(partition.reducer())));
            if (tasks.largestWhole > Math.max(Cut.WORTHWHILE * level, loads.total() / loads.slots())) {
                String whole = "a part of partition " + partition.reducer() + " stays whole, with a load of "
                        + (long) tasks.largestWhole + " where the median is " + (long) loads.typical();
                outcomes.add(new RuleOutcome("by-key", false, whole, tasks.whyWhole));
            }
        }
        return groups;
    }

    /** The tasks on the lanes of one partition. Confined to one thread. */
    private static final class LaneTasks {

        private final HotPartition partition;
        private final List<ShuffleId> shuffles;
        private final List<ShuffleVolume> volumes;
        private final double level;
        private final boolean hasCondition;
        private final AdaptiveSettings settings;
        private final List<TaskReadSpec> tasks = new ArrayList<>();
        private final int keyTasks;
        private final int restTasks;
        private double weight;

        /** The largest load of a lane that is not split, and the reason. */
        private double largestWhole;

        private String whyWhole = "";

        LaneTasks(
                ReadSite site,
                HotPartition partition,
                List<ShuffleId> shuffles,
                List<ShuffleVolume> volumes,
                double level,
                AdaptiveSettings settings) {
            this.partition = partition;
            this.shuffles = shuffles;
            this.volumes = volumes;
            this.level = level;
            this.hasCondition = !(site.operator() instanceof ReduceOperator.Join);
            this.settings = settings;
            int empty = partition.part(0).sharedLane();
            int rest = partition.part(0).restLane();
            IntPredicate byJoinType = side -> site.mayBeSplit(side, partition.reducer());
            // Under an extra condition equal keys do not imply a match.
            IntPredicate ofOneKey = hasCondition ? byJoinType : null;
            for (int lane = 0; lane < partition.parts(); lane++) {
                KeyEntry key = partition.keys().get(lane);
                if (key.hash() == JoinKeys.NULL_HASH) { // null matches nothing, so each side is joined with no rows
                    add(List.of(lane, empty), true, ofOneKey);
                    add(List.of(empty, lane), true, ofOneKey);
                } else {
                    add(List.of(lane, lane), true, key.sample() instanceof KeySample.Whole ? ofOneKey : byJoinType);
                }
            }
            this.keyTasks = tasks.size();
            add(List.of(rest, rest), false, byJoinType);
            this.restTasks = tasks.size() - keyTasks;
        }

        /**
         * Adds the tasks that join a lane of the left side with one of the right.
         *
         * @param mayBeSplit null if all rows of the two lanes match each other
         */
        private void add(List<Integer> lanes, boolean isKey, @Nullable IntPredicate mayBeSplit) {
            List<Load> sides = List.of(side(0, lanes.get(0)), side(1, lanes.get(1)));
            long[] rows = {sides.get(0).allRows(), sides.get(1).allRows()};
            long[] bytes = {sides.get(0).allBytes(), sides.get(1).allBytes()};
            double produced = Math.max(isKey ? (double) rows[0] * rows[1] : 0, (double) Math.max(rows[0], rows[1]));
            Load load = new Load(
                    rows, bytes, produced, side -> sides.get(side).maxParts().applyAsLong(0));
            Optional<Cut> possible =
                    Cut.of(load, mayBeSplit == null ? side -> rows[side] > 0 : mayBeSplit, level, settings);
            if (possible.isEmpty() && load.total() > largestWhole) {
                largestWhole = load.total();
                whyWhole = whyWhole(isKey, mayBeSplit == null);
            }
            Cut cut = possible.orElse(new Cut(List.of(1, 1), load.total(), 0));
            Redirect redirect = new Redirect(shuffles, mayBeSplit == null, null, 0);
            int lefts = cut.parts().get(0);
            int rights = cut.parts().get(1);
            for (int task = 0; task < lefts * rights; task++) {
                List<ShufflePartitionSpec> shares = List.of(
                        partition.lane(lanes.get(0), task / rights, lefts),
                        partition.lane(lanes.get(1), task % rights, rights));
                tasks.add(new TaskReadSpec(partition.reducer(), shares, redirect));
            }
            weight = Math.max(weight, cut.perTask());
        }

        private String whyWhole(boolean isKey, boolean allRowsMatch) {
            if (!isKey) {
                return "its keys are too many or too rare to be separated, and the join may not be split otherwise";
            } else if (allRowsMatch) {
                return "no split of its hot key would make its tasks smaller";
            }
            return hasCondition
                    ? "the join has an extra condition, and returns unmatched rows of the large side"
                    : "its hot key is too long, or too rare in each map task, so only its hash is known";
        }

        private Load side(int side, int lane) {
            return Load.of(List.of(volumes.get(side)), partition.firstLane() + lane, 0);
        }

        ReadGroup group() {
            return ReadGroup.of(partition.reducer(), tasks, (long) weight);
        }
    }
}
