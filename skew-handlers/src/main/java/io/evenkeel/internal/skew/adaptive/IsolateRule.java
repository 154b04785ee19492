package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.HotPartition;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives a key that one task must process a task of its own, without shuffling its partition again. Each task reads the whole
 * partition and skips the keys of the others. That costs less than a round if one or two keys have most of the partition, and
 * their tasks start at once. Immutable.
 */
record IsolateRule(AdaptiveSettings settings) {

    /** Each key costs two more reads of the partition. */
    private static final int MAX_KEYS = 2;

    /** An aggregation gains only the other keys' share of the partition, which must be at least this. */
    private static final double MIN_OTHERS = 0.02;

    /**
     * Returns the groups of the hot reducers whose keys it isolates. A grouping without rounds must not be split.
     *
     * @param done the reducers that the rounds have processed
     */
    Map<Integer, ReadGroup> isolate(ReadSite site, Loads loads, Set<Integer> done, List<RuleOutcome> outcomes) {
        Map<Integer, ReadGroup> groups = new TreeMap<>();
        for (int reducer : site.rounds().isEmpty() ? List.<Integer>of() : loads.hotOrOnly()) {
            List<KeyEntry> keys = done.contains(reducer) ? List.of() : keys(site, loads, reducer);
            if (!keys.isEmpty()) {
                groups.put(reducer, group(site, loads, reducer, keys));
                String change = "partition " + reducer + " is read by " + (2 * keys.size() + 1) + " tasks, to isolate "
                        + (keys.size() == 1 ? "its hot key" : keys.size() + " hot keys");
                String rule = site.operator() instanceof ReduceOperator.Aggregate ? "hot states" : "hot groups";
                outcomes.add(new RuleOutcome(rule, true, change, loads.describe(reducer)));
            }
        }
        return groups;
    }

    /** Returns the keys to isolate in a hot reducer; none if the rule does not apply, or rounds are better. */
    List<KeyEntry> keys(ReadSite site, Loads loads, int reducer) {
        boolean isAggregate = site.operator() instanceof ReduceOperator.Aggregate;
        if (!(isAggregate ? settings.twoStage() : settings.byKey())
                || !loads.exceedsSlot(reducer, 1)
                || !fits(site, loads, reducer)) {
            return List.of();
        }
        List<KeyEntry> keys = new ArrayList<>();
        double others = loads.of(reducer);
        double largest = 0;
        for (Loads.Key key : loads.keysOf(reducer)) {
            if (keys.size() < MAX_KEYS && others > largest && key.entry().sample() instanceof KeySample.Whole) {
                keys.add(key.entry());
                others -= key.load();
                largest = Math.max(largest, key.load());
            }
        }
        boolean gains = !isAggregate || others >= MIN_OTHERS * loads.of(reducer);
        return gains && others <= largest ? keys : List.of(); // otherwise the other keys need to be spread too
    }

    private boolean fits(ReadSite site, Loads loads, int reducer) {
        if (site.operator() instanceof ReduceOperator.Aggregate) {
            // Its rounds preserve the partitions, so unlike those of a grouping they do not show that it may be split.
            return site.role().kind() == ReadSite.Kind.OUTPUT
                    && site.inPlace().isEmpty()
                    && site.fixed().isEmpty()
                    && !site.countGiven();
        } else if (site.operator() instanceof ReduceOperator.Group group && group.order() != null) {
            // The rounds sort in parallel, but add work that takes CPU time, which only further cores can make up for.
            double shares = group.redistribution().orElseThrow().minSlotShares();
            return !loads.exceedsSlot(reducer, shares * Math.max(1, (double) loads.slots() / settings.cores()));
        }
        return site.operator() instanceof ReduceOperator.Group || site.operator() instanceof ReduceOperator.Cogroup;
    }

    private static ReadGroup group(ReadSite site, Loads loads, int reducer, List<KeyEntry> keys) {
        boolean isOrdered = site.pinned().isEmpty() && !(site.operator() instanceof ReduceOperator.Aggregate);
        HotPartition partition = new HotPartition(
                reducer, site.reducers(), loads.read(reducer), keys, 2 * keys.size() + 1, 0, isOrdered);
        List<ShufflePartitionSpec> whole =
                Collections.nCopies(loads.inputs(), new ShufflePartitionSpec(reducer, reducer + 1, 0, 1));
        List<TaskReadSpec> tasks = new ArrayList<>();
        for (int lane = 0; lane < partition.parts(); lane++) {
            tasks.add(new TaskReadSpec(
                    reducer, whole, new Redirect(site.shuffles(), false, partition.part(lane), 0, true)));
        }
        return ReadGroup.of(reducer, tasks, (long) loads.of(reducer));
    }
}
