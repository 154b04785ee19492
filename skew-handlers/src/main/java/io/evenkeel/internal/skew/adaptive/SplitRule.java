package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.shuffle.MapSpan;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Reads hot reducers in parts of one input, or of both, where the operator allows it. Immutable. */
record SplitRule(AdaptiveSettings settings) {

    private static final int TRIES = 100;

    /** The factor by which the level is raised while too much would be read again. */
    private static final double STEP = 1.1;

    /** Returns the groups of those of the hot reducers that can be split, and reports on all of them. */
    Map<Integer, ReadGroup> split(
            ReadSite site, Loads loads, List<Integer> hot, double level, List<RuleOutcome> outcomes) {
        boolean isSort = site.operator() instanceof ReduceOperator.Sort sort && !sort.isInParts();
        String rule = isSort ? "sort" : "split";
        Optional<String> obstacle = obstacle(site, loads, hot, isSort ? settings.sort() : settings.split());
        Map<Integer, Cut> cuts = obstacle.isPresent() ? Map.of() : cuts(site, loads, hot, level);
        Map<Integer, ReadGroup> groups = new TreeMap<>();
        cuts.forEach((reducer, cut) -> {
            List<List<MapSpan>> spans = IntStream.range(0, cut.parts().size())
                    .mapToObj(input -> loads.spans(reducer, input, cut.parts().get(input)))
                    .toList();
            boolean areEqual = spans.stream().allMatch(List::isEmpty);
            groups.put(
                    reducer,
                    new ReadGroup(
                            reducer,
                            reducer + 1,
                            cut.parts(),
                            (long) cut.perTask(),
                            List.of(),
                            areEqual ? List.of() : spans));
            String change = "partition " + reducer + " is read in " + cut;
            outcomes.add(new RuleOutcome(cut.isGrid() ? "grid" : rule, true, change, loads.describe(reducer)));
            largeWholeSide(site, loads, reducer).ifPresent(outcomes::add);
        });
        List<Integer> whole = hot.stream()
                .filter(reducer -> !cuts.containsKey(reducer) && (cuts.isEmpty() || loads.exceedsSlot(reducer, 1)))
                .toList();
        if (!whole.isEmpty()) {
            outcomes.add(staysWhole(
                    rule, loads, whole, obstacle.orElseGet(() -> whyWhole(site, loads, whole.get(0), level))));
        }
        return groups;
    }

    /** Reports a side that each split of a join with a condition reads whole, if that alone exceeds the work of a slot. */
    private static Optional<RuleOutcome> largeWholeSide(ReadSite site, Loads loads, int reducer) {
        if (!(site.operator() instanceof ReduceOperator.ConditionalJoin join)) {
            return Optional.empty();
        }
        Load load = loads.load(reducer);
        return IntStream.range(0, 2)
                .filter(side -> !site.mayBeSplit(side, reducer) && load.input(side) > loads.total() / loads.slots())
                .mapToObj(side -> new RuleOutcome(
                        "split",
                        false,
                        "each split of partition " + reducer + " reads all " + load.rows()[side] + " records of the "
                                + (side == 0 ? "left" : "right") + " side",
                        restriction(site).orElse("'" + join.describe() + "' may not be split on that side")))
                .findFirst();
    }

    /** Splits all reducers to one level, which is raised until little enough is read again. */
    private Map<Integer, Cut> cuts(ReadSite site, Loads loads, List<Integer> hot, double first) {
        Map<Integer, Load> hotLoads = new TreeMap<>();
        hot.forEach(reducer -> hotLoads.put(reducer, loads.load(reducer)));
        double most = settings.maxReplication() * loads.totalBytes();
        for (int tries = 0; tries < TRIES; tries++) {
            double level = first * Math.pow(STEP, tries);
            Map<Integer, Cut> cuts = new TreeMap<>();
            hotLoads.forEach((reducer, load) -> Cut.of(
                            load, input -> site.mayBeSplit(input, reducer), loads.levelOf(reducer, level), settings)
                    .ifPresent(cut -> cuts.put(reducer, cut)));
            if (cuts.values().stream().mapToDouble(Cut::again).sum() <= most) {
                return Collections.unmodifiableMap(cuts);
            }
        }
        return Map.of();
    }

    private static Optional<String> obstacle(ReadSite site, Loads loads, List<Integer> hot, boolean isOn) {
        if (site.fixed().isPresent() || !isOn) {
            return site.fixed().or(() -> Optional.of("the rule is turned off"));
        }
        for (int reducer : hot) {
            if (IntStream.range(0, loads.inputs()).anyMatch(input -> site.mayBeSplit(input, reducer))) {
                return Optional.empty();
            }
        }
        return restriction(site).or(() -> {
            if (site.operator() instanceof ReduceOperator.Sort) {
                return Optional.of("no hot range is known to have a single key");
            } else if (site.operator() instanceof ReduceOperator.AnyJoin join) {
                return Optional.of("neither side of a " + join.type().describe() + " may be split here");
            } else if (site.operator() instanceof ReduceOperator.Window window
                    && window.redistribution()
                            .filter(ranges -> !loads.exceedsSlot(hot.get(0), ranges.minSlotShares()))
                            .isPresent()) {
                return Optional.of("splitting it by ranges would add more work than it saves");
            }
            return Optional.of("'" + site.operator().describe() + "' needs all rows of a key in one task");
        });
    }

    /** Returns why the site may split fewer inputs than its operator could. */
    private static Optional<String> restriction(ReadSite site) {
        if (site.splittable().containsAll(site.operator().traits().splittable())) {
            return Optional.empty();
        }
        return Optional.of(
                site.role().kind() == ReadSite.Kind.CACHE
                        ? "the result is cached, and the rows of its input have no deterministic order"
                        : "the next shuffle distributes rows by their position");
    }

    private String whyWhole(ReadSite site, Loads loads, int reducer, double level) {
        if (Cut.of(
                        loads.load(reducer),
                        input -> site.mayBeSplit(input, reducer),
                        loads.levelOf(reducer, level),
                        settings)
                .isPresent()) {
            return String.format(
                    Locale.ROOT,
                    "more than %.0f %% would be read again (%s)",
                    100 * settings.maxReplication(),
                    AdaptiveSettings.MAX_REPLICATION.key());
        }
        return restriction(site).orElse("no permitted split would make its tasks smaller");
    }

    /** Reports hot reducers, the hottest first, that a rule leaves as they are. */
    static RuleOutcome staysWhole(String rule, Loads loads, List<Integer> hot, String reason) {
        int hottest = hot.get(0);
        String change =
                hot.size() + (hot.size() == 1 ? " hot partition stays" : " hot partitions stay") + " whole, partition "
                        + hottest + " with " + loads.load(hottest) + ", a load of " + (long) loads.of(hottest)
                        + " where the median is " + (long) loads.typical();
        return new RuleOutcome(rule, false, change, reason);
    }
}
