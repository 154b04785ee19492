package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.plan.adapt.RuntimeStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Balances the tasks that read a shuffle: splits hot reducers, and coalesces small adjacent ones. If the reducers are about equal,
 * nothing is split and no auxiliary stage has tasks. Immutable.
 */
final class SkewRules implements AdaptiveRules {

    private final AdaptiveSettings settings;

    SkewRules(AdaptiveSettings settings) {
        this.settings = settings;
    }

    @Override
    public boolean usesAuxiliaryStages() {
        return true;
    }

    @Override
    public boolean startsLargestFirst() {
        return settings.largestFirst();
    }

    @Override
    public ReadPlan plan(ReadSite site, RuntimeStatistics statistics) {
        return switch (site.role().kind()) {
            case MATERIALIZE -> new InPlaceRule(settings).materialize(site, statistics);
            case ROUND -> round(site, statistics);
            case OUTPUT, CACHE, UPSTREAM -> reads(site, statistics);
            case STORED -> ReadPlan.asPlanned(site, List.of());
        };
    }

    private ReadPlan round(ReadSite site, RuntimeStatistics statistics) {
        Optional<Redistribution> redistribution = site.operator().redistribution();
        if (redistribution.isPresent()) {
            return new RedistributionRule(settings, redistribution.get()).round(site, statistics);
        } else if (!hasFrequentKeys(site, statistics)) { // the rounds of a join work on known keys only
            return ReadPlan.NO_TASKS;
        }
        Loads loads = new Loads(site, statistics, settings);
        return site.role().index() == 0
                ? new KeyCountRule(settings).plan(site, loads)
                : new ByKeyRule(settings).isolate(site, loads, statistics);
    }

    private static boolean hasFrequentKeys(ReadSite site, RuntimeStatistics statistics) {
        for (ShuffleId shuffle : site.shuffles()) {
            if (!statistics.volume(shuffle).keys().entries().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private ReadPlan reads(ReadSite site, RuntimeStatistics statistics) {
        Loads loads = new Loads(site, statistics, settings);
        List<RuleOutcome> outcomes = new ArrayList<>();
        List<Integer> hot = new ArrayList<>(loads.hot());
        double level = loads.level();
        if (site.role().kind() == ReadSite.Kind.UPSTREAM) { // splitting costs a stage, so it must shorten the job
            hot.removeIf(reducer -> !loads.exceedsSlot(reducer, 1));
            level = loads.level(hot.stream().mapToDouble(loads::of).sum(), hot.size());
            if (!hot.isEmpty() && loads.inputs() == 2) { // each part also reads the smaller side
                Load hottest = loads.load(hot.get(0));
                level += Math.min(level, Math.min(hottest.input(0), hottest.input(1)));
            }
        }
        Map<Integer, ReadGroup> changed = afterRounds(site, loads, level, statistics, outcomes);
        changed.putAll(new IsolateRule(settings).isolate(site, loads, changed.keySet(), outcomes));
        hot.removeIf(reducer -> changed.containsKey(reducer) || isSettledByRounds(site, loads, reducer, statistics));
        if (!hot.isEmpty()) {
            Optional<ReadPlan> broadcast =
                    changed.isEmpty() ? new BroadcastRule(settings).plan(site, loads) : Optional.empty();
            if (broadcast.isPresent()) {
                return broadcast.get();
            }
            changed.putAll(new SplitRule(settings).split(site, loads, hot, level, outcomes));
        }
        List<ReadGroup> groups = groups(site, loads, changed);
        if (settings.coalesce() && !site.countGiven() && site.fixed().isEmpty()) {
            boolean isSplit = changed.values().stream().anyMatch(ReadGroup::isSplit);
            groups = new CoalesceRule(settings).merge(groups, site, loads, isSplit, outcomes);
        }
        return new ReadPlan(ordered(groups, loads), outcomes, List.of(), loads.typical());
    }

    /** Returns whether the first round has reported why a hot reducer stays whole, or one slot finishes it in time. */
    private static boolean isSettledByRounds(ReadSite site, Loads loads, int reducer, RuntimeStatistics statistics) {
        Redistribution redistribution = site.operator().redistribution().orElse(null);
        return redistribution != null
                && !site.rounds().isEmpty()
                && (!loads.exceedsSlot(reducer, Math.min(1, redistribution.minSlotShares()))
                        || !statistics
                                .planOf(site.rounds().get(0).site())
                                .outcomes()
                                .isEmpty());
    }

    /** Returns the groups of the partitions that the rounds have processed. */
    private Map<Integer, ReadGroup> afterRounds(
            ReadSite site, Loads loads, double level, RuntimeStatistics statistics, List<RuleOutcome> outcomes) {
        if (site.rounds().isEmpty()) {
            return new TreeMap<>();
        }
        Optional<Redistribution> redistribution = site.operator().redistribution();
        return redistribution.isPresent()
                ? new RedistributionRule(settings, redistribution.get()).finish(site, loads, statistics)
                : new ByKeyRule(settings).join(site, loads, level, statistics, outcomes);
    }

    private static List<ReadGroup> groups(ReadSite site, Loads loads, Map<Integer, ReadGroup> changed) {
        boolean isMaterialized = site.inPlace()
                .filter(inputs -> !inputs.materialized().isEmpty())
                .isPresent();
        List<ReadGroup> groups = new ArrayList<>();
        for (int reducer = 0; reducer < site.reducers(); reducer++) {
            ReadGroup group = changed.get(reducer);
            if (group == null) {
                group = ReadGroup.whole(reducer, reducer + 1, loads.inputs(), (long) loads.of(reducer));
            }
            boolean isRedirected =
                    site.inPlace().isPresent() && (group.isSplit() || (isMaterialized && loads.isShuffled(reducer)));
            groups.add(isRedirected ? group.listedOn(site.shuffles()) : group);
        }
        return groups;
    }

    /** Removes the weights if tasks are to start in the order of their partitions. */
    private List<ReadGroup> ordered(List<ReadGroup> groups, Loads loads) {
        boolean isUneven =
                groups.stream().anyMatch(group -> group.isSplit() || group.weight() > 1.25 * loads.typical());
        return settings.largestFirst() && isUneven
                ? groups
                : groups.stream().map(group -> group.withWeight(0)).toList();
    }
}
