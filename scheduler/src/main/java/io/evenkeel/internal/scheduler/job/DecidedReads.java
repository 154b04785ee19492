package io.evenkeel.internal.scheduler.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuleOutcome;
import io.evenkeel.internal.scheduler.task.Decision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The adaptive decisions on shuffle reads, for users: published to listeners once, and retained for explain().
 * Thread-safe: one lock.
 */
public final class DecidedReads {

    private final EventBus events;

    @GuardedBy("this")
    private final Map<ReadSite.Name, Decision.ReadDecided> byShuffles = new LinkedHashMap<>();

    public DecidedReads(EventBus events) {
        this.events = events;
    }

    /** Records a stage's new read plan. */
    public void decided(Decision.ReadDecided decided) {
        synchronized (this) {
            byShuffles.put(decided.site().name(), decided);
        }
        for (RuleOutcome outcome : decided.plan().outcomes()) {
            if (outcome.applied()) {
                events.publish(new EngineEvent.PlanAdapted(
                        decided.stage(), outcome.rule(), outcome.change(), outcome.reason()));
            } else {
                events.publish(new EngineEvent.SkewRemains(decided.stage(), outcome.change(), outcome.reason()));
            }
        }
    }

    public synchronized void forget(ShuffleId shuffle) {
        byShuffles.keySet().removeIf(name -> name.shuffles().contains(shuffle));
    }

    /**
     * Returns how these shuffles are read together and why, a line each; empty if they are unread, or read as planned.
     */
    public synchronized List<String> textOf(ReadSite.Name site) {
        Decision.ReadDecided decided = byShuffles.get(site);
        if (decided == null) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        ReadPlan plan = decided.plan();
        if (decided.site().isAuxiliary()) {
            String verb = decided.site().operator() instanceof ReduceOperator.Aggregate ? "combined" : "processed";
            lines.add(
                    "adapted: " + partitionsAre(plan.groups().size()) + verb + " by " + plan.tasks() + " tasks first");
        } else if (!plan.isAsPlanned()) {
            lines.add("adapted: " + partitionsAre(decided.site().reducers()) + "read by " + plan.tasks() + " tasks");
        }
        plan.outcomes().forEach(outcome -> lines.add("  " + outcome));
        return Collections.unmodifiableList(lines);
    }

    private static String partitionsAre(int count) {
        return count + (count == 1 ? " partition is " : " partitions are ");
    }
}
