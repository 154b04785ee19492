package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Coalesces small adjacent reducers into one task: up to the advisory size or, beside hot reducers that were split, up
 * to the load of one of their parts. Immutable.
 */
final class CoalesceRule {

    /** By how much the level is lowered while there are too few tasks. */
    private static final double FINER = 0.85;

    /** Tasks with this multiple of the smallest load that is worth splitting gain nothing from growing. */
    private static final double MAX_TASK_FACTOR = 20;

    private final AdaptiveSettings settings;

    CoalesceRule(AdaptiveSettings settings) {
        this.settings = settings;
    }

    /** Returns the groups with small ones coalesced. */
    List<ReadGroup> merge(
            List<ReadGroup> groups, ReadSite site, Loads loads, boolean toLevel, List<RuleOutcome> outcomes) {
        long bytes =
                groups.stream().mapToLong(group -> loads.bytes(group.first())).sum();
        List<ReadGroup> merged = toLevel
                ? toLevel(groups, site, loads)
                : merge(
                        groups,
                        loads,
                        Math.min(MAX_TASK_FACTOR * settings.minRecords(), loads.total() / loads.slots()),
                        Math.min(settings.advisorySize().bytes(), bytes / loads.slots()));
        if (merged.size() < groups.size()) {
            outcomes.add(new RuleOutcome(
                    "coalesce",
                    true,
                    site.reducers() + " partitions are coalesced into " + merged.size(),
                    "they have " + bytes + " bytes, " + bytes / site.reducers() + " each"));
        }
        return merged;
    }

    /** Coalesces up to the load of the split parts, but not to fewer tasks than reducers. */
    private static List<ReadGroup> toLevel(List<ReadGroup> groups, ReadSite site, Loads loads) {
        double most = loads.level();
        List<ReadGroup> merged = merge(groups, loads, most, Long.MAX_VALUE);
        while (most >= 1 && tasks(merged) < site.reducers()) {
            most *= FINER;
            merged = merge(groups, loads, most, Long.MAX_VALUE);
        }
        return merged;
    }

    private static int tasks(List<ReadGroup> groups) {
        return groups.stream().mapToInt(ReadGroup::tasks).sum();
    }

    private static List<ReadGroup> merge(List<ReadGroup> groups, Loads loads, double most, long mostBytes) {
        List<ReadGroup> merged = new ArrayList<>();
        int next = 0;
        while (next < groups.size()) {
            int end = next + 1;
            if (groups.get(next).isPlain()) {
                double load = loads.relative(groups.get(next).first());
                long size = loads.bytes(groups.get(next).first());
                while (end < groups.size() && groups.get(end).isPlain()) {
                    load += loads.relative(groups.get(end).first());
                    size += loads.bytes(groups.get(end).first());
                    if (load > most || size > mostBytes) {
                        break;
                    }
                    end++;
                }
            }
            merged.add(end == next + 1 ? groups.get(next) : together(groups.subList(next, end), loads));
            next = end;
        }
        return merged;
    }

    private static ReadGroup together(List<ReadGroup> groups, Loads loads) {
        int first = groups.get(0).first();
        int end = groups.get(groups.size() - 1).end();
        return ReadGroup.whole(
                first,
                end,
                loads.inputs(),
                groups.stream().mapToLong(ReadGroup::weight).sum());
    }
}
