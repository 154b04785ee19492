package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes every task of a skewed join read all of a side that turned out small, and an equal part of the other side, in
 * map order and regardless of keys. Immutable.
 */
final class BroadcastRule {

    private final AdaptiveSettings settings;

    BroadcastRule(AdaptiveSettings settings) {
        this.settings = settings;
    }

    /** Returns the plan; empty if it is not legal or not worthwhile. */
    Optional<ReadPlan> plan(ReadSite site, Loads loads) {
        boolean isJoin = site.operator() instanceof ReduceOperator.AnyJoin;
        if (!isJoin
                || site.fixed().isPresent()
                || site.inPlace().isPresent()
                || !settings.broadcast()
                || (site.countGiven() && site.reducers() > 1)) {
            return Optional.empty();
        }
        for (int small = 1; small >= 0; small--) {
            Optional<ReadPlan> plan = plan(site, loads, small);
            if (plan.isPresent()) {
                return plan;
            }
        }
        return Optional.empty();
    }

    private Optional<ReadPlan> plan(ReadSite site, Loads loads, int small) {
        int large = 1 - small;
        ShuffleVolume side = loads.volume(small);
        if (!site.splittable().contains(large)
                || side.totalBytes() > settings.broadcastMaxSize().bytes()
                || (loads.volume(large).mapRanges() == null && hasCostlyRows(loads, large))) {
            return Optional.empty();
        }
        double wanted = Math.ceil(loads.total() / loads.level());
        long possible = Math.min(settings.maxParts(), loads.volume(large).maxParts(0, site.reducers()));
        int parts = (int) Math.max(1, Math.min(wanted, (double) possible));
        double again = (parts - 1.0) * side.totalBytes();
        if (parts < 2 || again > settings.maxReplication() * loads.totalBytes()) {
            return Optional.empty();
        }
        List<Integer> cut = small == 1 ? List.of(parts, 1) : List.of(1, parts);
        String name = small == 1 ? "right" : "left";
        RuleOutcome outcome = new RuleOutcome(
                "broadcast",
                true,
                parts + " tasks read the whole " + name + " side, and one split of the other side each",
                "the " + name + " side has " + side.totalRecords() + " records in " + side.totalBytes()
                        + " bytes, and a partition has a load of " + (long) loads.largest() + " where the median is "
                        + (long) loads.typical());
        return Optional.of(new ReadPlan(List.of(new ReadGroup(0, site.reducers(), cut)), List.of(outcome)));
    }

    /**
     * Returns whether some rows of a hot reducer cost far more than the average row of a side, because they are wide or have many
     * matches. They are adjacent in each map output, so splits with equal numbers of rows would stay skewed, unless
     * they are whole map outputs.
     */
    private boolean hasCostlyRows(Loads loads, int side) {
        double all = IntStream.range(0, loads.reducers())
                .mapToDouble(reducer -> cost(loads, reducer, side))
                .sum();
        ShuffleVolume volume = loads.volume(side);
        double limit = settings.factor() * all / Math.max(1, volume.totalRecords());
        for (int reducer : loads.hot()) {
            int parts = Cut.bounded(loads.of(reducer) / loads.level(), settings.maxParts());
            if (cost(loads, reducer, side) > limit * volume.records()[reducer]
                    || !loads.spans(reducer, side, parts).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static double cost(Loads loads, int reducer, int side) {
        ShuffleVolume other = loads.volume(1 - side);
        return loads.of(reducer) - Load.cost(other.records()[reducer], other.bytes()[reducer]);
    }
}
