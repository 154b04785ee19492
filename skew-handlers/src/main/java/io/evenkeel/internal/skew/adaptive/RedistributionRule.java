package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.exchange.Redistribution.Source;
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
import io.evenkeel.internal.shuffle.MapSpan;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Plans the rounds of an operator's {@link Redistribution} for its hot partitions, and the tasks that finish them. Immutable. */
record RedistributionRule(AdaptiveSettings settings, Redistribution redistribution) {

    private static final int MAX_KEYS = 256;

    /** States are large if each has the load of this many rows on average. */
    private static final int LARGE_STATE_LOAD = 16;

    /** Plans one round. The first one selects the partitions and their parts. */
    ReadPlan round(ReadSite site, RuntimeStatistics statistics) {
        List<RuleOutcome> outcomes = new ArrayList<>();
        Loads loads = site.rounds().isEmpty() ? new Loads(site, statistics, settings) : null;
        List<HotPartition> hot = loads != null
                ? select(site, loads, outcomes)
                : statistics.planOf(site.rounds().get(0).site()).hot();
        List<ReadGroup> groups = new ArrayList<>();
        for (HotPartition partition : hot) {
            List<Source> sources =
                    redistribution.rounds().get(site.role().index()).sources();
            // Other operators read their rows in several rounds, whose parts must be the same.
            List<MapSpan> spans = loads != null && site.operator() instanceof ReduceOperator.Aggregate
                    ? loads.spans(partition.reducer(), 0, partition.parts())
                    : List.of();
            groups.add(
                    group(site, partition, sources, partition.parts(), spans, partition.records() / partition.parts()));
        }
        return new ReadPlan(groups, outcomes, hot, 0);
    }

    /** Returns the groups that finish the redistributed partitions. */
    Map<Integer, ReadGroup> finish(ReadSite site, Loads loads, RuntimeStatistics statistics) {
        Map<Integer, ReadGroup> groups = new TreeMap<>();
        for (HotPartition partition :
                statistics.planOf(site.rounds().get(0).site()).hot()) {
            int tasks = redistribution.splitsOutput() ? partition.parts() : 1;
            // Their size is unknown, and a part may hold a whole key, so they start first.
            groups.put(partition.reducer(), group(site, partition, redistribution.sources(), tasks, List.of(), (long)
                    loads.of(partition.reducer())));
        }
        return groups;
    }

    private List<HotPartition> select(ReadSite site, Loads loads, List<RuleOutcome> outcomes) {
        boolean isAggregate = site.operator() instanceof ReduceOperator.Aggregate;
        if (!(isAggregate ? settings.twoStage() : settings.byKey())) {
            return List.of();
        }
        List<Integer> hot = worthRounds(site, loads).stream()
                .filter(reducer -> isAggregate
                        || new IsolateRule(settings).keys(site, loads, reducer).isEmpty())
                .toList();
        double level = loads.level(hot.stream().mapToDouble(loads::of).sum(), hot.size());
        List<HotPartition> selected = new ArrayList<>();
        int lane = 0;
        for (int reducer : hot) {
            Load load = loads.load(reducer);
            long possible = Math.min(settings.maxParts(), redistribution.maxParts(load.allRows()));
            if (!redistribution.splitsOutput()) {
                possible = Math.min(possible, load.maxParts().applyAsLong(0));
            }
            int parts =
                    Cut.bounded(load.total() / level, Math.min(possible, site.lanes() - lane - HotPart.COMMON_LANES));
            Optional<String> obstacle = parts < 2
                    ? Optional.of("its rows cannot be divided")
                    : isAggregate ? whyNotMerged(site, loads, reducer) : Optional.empty();
            if (obstacle.isPresent()) {
                outcomes.add(SplitRule.staysWhole(redistribution.name(), loads, List.of(reducer), obstacle.get()));
                continue;
            }
            List<KeyEntry> keys = keys(loads, reducer, redistribution.splitsOutput() ? parts - 1 : MAX_KEYS);
            selected.add(new HotPartition(
                    reducer,
                    site.reducers(),
                    load.allRows(),
                    keys,
                    parts,
                    lane,
                    site.pinned().isEmpty()));
            lane += parts + HotPart.COMMON_LANES;
            String change = "partition " + reducer + " is " + (isAggregate ? "combined" : "processed") + " in " + parts
                    + " splits first";
            outcomes.add(new RuleOutcome(redistribution.name(), true, change, loads.describe(reducer)));
        }
        selected.sort(Comparator.comparingInt(HotPartition::reducer));
        return Collections.unmodifiableList(selected);
    }

    /**
     * Returns the hot reducers for which the rounds pay, the hottest first. Above {@link Redistribution#minSlotShares} they pay even
     * if they process all rows of the stage. A window has no serial part, so smaller reducers gain too if they are few: all slots
     * share the added work.
     */
    private List<Integer> worthRounds(ReadSite site, Loads loads) {
        List<Integer> hot = loads.hotOrOnly();
        double cost = redistribution.minSlotShares();
        int count = (int)
                hot.stream().filter(reducer -> loads.exceedsSlot(reducer, cost)).count();
        if (site.operator() instanceof ReduceOperator.Window && count < hot.size()) {
            double shortest = loads.of(hot.get(count)) / Cut.WORTHWHILE;
            double added = 0;
            for (int next = count; next < hot.size(); next++) {
                added += cost * loads.of(hot.get(next)) / loads.slots();
                double largestWhole = next + 1 < hot.size() ? loads.of(hot.get(next + 1)) : loads.typical();
                double time = added + Math.max(largestWhole, loads.total() / loads.slots());
                if (time < shortest) {
                    shortest = time;
                    count = next + 1;
                }
            }
        }
        return hot.subList(0, count);
    }

    /** Returns why merging in parts would not reduce a partition of an aggregation, if so. */
    private Optional<String> whyNotMerged(ReadSite site, Loads loads, int reducer) {
        ShuffleVolume volume = loads.volume(0);
        List<KeyEntry> keys = Loads.entries(volume, reducer).toList();
        double rows = keys.stream().mapToLong(KeyEntry::recordsAtLeast).sum();
        double bytes =
                keys.stream().mapToDouble(key -> Loads.storedBytes(key, volume)).sum();
        boolean hasManyRows = rows >= settings.twoStageMinShare() * loads.read(reducer)
                && loads.read(reducer) > settings.factor() * volume.totalRecords() / loads.reducers() / 2;
        boolean hasLargeStates = bytes >= settings.twoStageMinShare() * loads.bytes(reducer);
        // Merging one large state per map in parts would only copy them once more.
        boolean isCombined = loads.of(reducer) > LARGE_STATE_LOAD * loads.read(reducer)
                && keys.stream().allMatch(key -> key.recordsAtLeast() <= volume.maps());
        if ((hasManyRows && !isCombined)
                || (hasLargeStates && ((ReduceOperator.Aggregate) site.operator()).splitter() != null)) {
            return Optional.empty();
        }
        return Optional.of(
                hasLargeStates
                        ? "the state of a hot key is large, and this aggregator needs all of it in one task"
                        : "only " + (long) rows + " of its records are known to have hot keys");
    }

    /** Returns the keys that are a considerable part of a task, the heaviest first. */
    private static List<KeyEntry> keys(Loads loads, int reducer, int limit) {
        double least = Math.min(loads.level(), loads.of(reducer)) / 4;
        return loads.keysOf(reducer).stream()
                .filter(key -> key.load() >= least)
                .limit(Math.min(limit, MAX_KEYS))
                .map(Loads.Key::entry)
                .toList();
    }

    private static ReadGroup group(
            ReadSite site, HotPartition partition, List<Source> sources, int count, List<MapSpan> spans, long weight) {
        List<TaskReadSpec> tasks = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            HotPart part = partition.part(index);
            List<ShuffleId> shuffles = new ArrayList<>();
            List<ShufflePartitionSpec> shares = new ArrayList<>();
            for (Source source : sources) {
                List<ShufflePartitionSpec> read = shares(source, partition, part, count, spans);
                shares.addAll(read);
                ShuffleId shuffle = source.kind() == Source.Kind.ROWS
                        ? site.shuffles().get(source.index())
                        : site.rounds().get(source.index()).output();
                shuffles.addAll(Collections.nCopies(read.size(), shuffle));
            }
            tasks.add(new TaskReadSpec(
                    partition.reducer(), shares, new Redirect(shuffles, false, part, partition.firstLane())));
        }
        return ReadGroup.of(partition.reducer(), tasks, weight);
    }

    private static List<ShufflePartitionSpec> shares(
            Source source, HotPartition partition, HotPart part, int count, List<MapSpan> spans) {
        int reducer = partition.reducer();
        return switch (source.kind()) {
            case ROWS -> List.of(ShufflePartitionSpec.of(reducer, reducer + 1, part.index(), count, spans));
            case OWN -> List.of(partition.lane(part.index(), 0, 1));
            case SHARED -> List.of(partition.lane(part.sharedLane(), 0, 1));
            case REST -> List.of(partition.lane(part.restLane(), 0, 1));
            case LANES ->
                IntStream.range(0, part.count())
                        .mapToObj(lane -> partition.lane(lane, 0, 1))
                        .toList();
        };
    }
}
