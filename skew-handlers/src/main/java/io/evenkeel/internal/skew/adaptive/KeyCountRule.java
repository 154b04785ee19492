package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.plan.adapt.HotPartition;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Plans the first round of a join, which counts the rows of frequent keys on the sides where the sketches leave them uncertain. A
 * key that is hot on one side needs only a few rows on the other to multiply the output. Immutable.
 *
 * <p>A partition with k keys has 2k lanes: those of the left side, then those of the right.
 */
record KeyCountRule(AdaptiveSettings settings) {

    private static final int MAX_KEYS = 32;

    /** A key is counted if this many rows on the other side would make its output as large as a task. */
    private static final int PLAUSIBLE_MATCHES = 128;

    /** Returns the keys of a reducer that may produce a large output. Uniform data has none. */
    List<JoinKeys.Key> suspects(Loads loads, int reducer) {
        double level = loads.level();
        boolean isHot = loads.isHot(reducer);
        return loads.keys()
                .in(
                        reducer,
                        key -> !key.isNull()
                                && (isHot || key.standsOut())
                                && key.largerSide() >= Math.max(2, settings.minRecords() / 100)
                                && loads.total() >= settings.minRecords()
                                && (key.largerSide() >= level / PLAUSIBLE_MATCHES || key.pairs() >= level / 8),
                        MAX_KEYS);
    }

    ReadPlan plan(ReadSite site, Loads loads) {
        List<ReadGroup> groups = new ArrayList<>();
        List<HotPartition> counted = new ArrayList<>();
        int lane = 0;
        for (int reducer : settings.split() || settings.byKey() ? loads.keys().reducers() : Set.<Integer>of()) {
            List<JoinKeys.Key> keys = loads.isShuffled(reducer) ? suspects(loads, reducer) : List.of();
            if (keys.isEmpty() || lane + 2 * keys.size() > site.lanes()) {
                continue;
            }
            HotPartition partition = new HotPartition(
                    reducer,
                    site.reducers(),
                    loads.read(reducer),
                    keys.stream().map(JoinKeys.Key::entry).toList(),
                    keys.size(),
                    lane,
                    false);
            List<TaskReadSpec> tasks = new ArrayList<>();
            for (int side = 0; side < 2; side++) {
                tasks.addAll(tasks(site, loads, partition, keys, side));
            }
            if (!tasks.isEmpty()) {
                groups.add(ReadGroup.of(reducer, tasks, 0));
                counted.add(partition);
                lane += 2 * keys.size();
            }
        }
        if (groups.isEmpty()) {
            return ReadPlan.NO_TASKS;
        }
        String change = "the rows of " + lane / 2 + (lane == 2 ? " frequent key" : " frequent keys") + " are counted";
        RuleOutcome outcome = new RuleOutcome("count", true, change, "the size of the join's output depends on them");
        return new ReadPlan(groups, List.of(outcome), counted, 0);
    }

    private List<TaskReadSpec> tasks(
            ReadSite site, Loads loads, HotPartition partition, List<JoinKeys.Key> keys, int side) {
        Load load = loads.load(partition.reducer());
        boolean isLarge = load.input(side) > 2 * loads.level(); // then the sketch's lower bound will do, if it has one
        if (load.rows()[side] == 0
                || keys.stream().noneMatch(key -> key.isUncertain(side) && !(isLarge && key.isKnown(side)))) {
            return List.of();
        }
        double level = Math.max(loads.level() / 4, settings.minRecords() / 4.0);
        int parts = Cut.bounded(
                load.input(side) / level,
                Math.min(settings.maxParts(), load.maxParts().applyAsLong(side)));
        return partition.reading(site.shuffles().get(side), parts, side * keys.size());
    }
}
