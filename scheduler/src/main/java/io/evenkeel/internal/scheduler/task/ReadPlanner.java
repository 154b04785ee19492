package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.plan.adapt.AdaptiveRules;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.RuntimeStatistics;
import io.evenkeel.internal.plan.adapt.ShuffleVolume;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Applies the adaptive rules to decide how stages read, once for each site: a later job that reads the same gets the
 * same plan, as long as its shuffles are known. Confined to one thread.
 */
public final class ReadPlanner implements RuntimeStatistics {

    private final AdaptiveRules rules;
    private final Function<ShuffleId, ShuffleVolume> volumes;
    private final IntSupplier slots;
    private final Consumer<Decision.ReadDecided> decisions;
    private final Map<ReadSite, ReadPlan> decided = new HashMap<>();

    /** The sites that were decided, by each shuffle that their plans depend on. */
    private final Map<ShuffleId, Set<ReadSite>> readers = new HashMap<>();

    /** The layouts of cached datasets that another engine stores. */
    private final Map<NodeId, ReadPlan> stored = new HashMap<>();

    private int nextLayout;

    /**
     * Creates a planner that has decided nothing yet.
     *
     * @param volumes returns the size of a complete shuffle
     * @param slots returns how many tasks run at a time
     * @param decisions receives what the rules did
     */
    public ReadPlanner(
            AdaptiveRules rules,
            Function<ShuffleId, ShuffleVolume> volumes,
            IntSupplier slots,
            Consumer<Decision.ReadDecided> decisions) {
        this.rules = rules;
        this.volumes = volumes;
        this.slots = slots;
        this.decisions = decisions;
    }

    /** Decides on a stage whose inputs are complete. */
    public StageReads decide(StageSpec spec) {
        List<ReadPlan> plans = new ArrayList<>();
        for (ReadSite site : spec.reads()) {
            ReadPlan plan = planOf(site);
            plans.add(plan);
            if (!plan.outcomes().isEmpty()) {
                decisions.accept(new Decision.ReadDecided(spec.id(), site, plan));
            }
        }
        return StageReads.of(spec, plans, rules.startsLargestFirst());
    }

    /** Decides on the stage that computes a dataset for another engine to store, and remembers its pieces. */
    public StageReads decideStored(NodeId dataset, StageSpec spec) {
        stored.remove(dataset);
        for (ReadSite site : spec.reads()) {
            if (isOfCache(site) && site.nestedAt().isEmpty()) {
                stored.put(dataset, planOf(site).storedPieces());
            }
        }
        return decide(spec);
    }

    private static boolean isOfCache(ReadSite site) {
        return site.role().kind() == ReadSite.Kind.CACHE || site.role().kind() == ReadSite.Kind.STORED;
    }

    @Override
    public ReadPlan planOf(ReadSite placed) {
        if (placed.role().kind() == ReadSite.Kind.STORED) {
            ReadPlan plan = stored.get(new NodeId(placed.role().index()));
            return plan == null ? ReadPlan.asPlanned(placed, List.of()) : plan;
        }
        ReadSite site = isOfCache(placed) ? placed.placed(0, Optional.empty()) : placed;
        ReadPlan plan = decided.get(site);
        if (plan == null) {
            plan = rules.plan(site, this);
            plan.check(site);
            plan = isOfCache(site) ? plan.inPieces(site, nextLayout++) : plan;
            decided.put(site, plan);
            site.allShuffles()
                    .forEach(shuffle -> readers.computeIfAbsent(shuffle, id -> new HashSet<>())
                            .add(site));
        }
        return plan;
    }

    @Override
    public ShuffleVolume volume(ShuffleId shuffle) {
        return volumes.apply(shuffle);
    }

    @Override
    public int slots() {
        return slots.getAsInt();
    }

    /** Forgets the plans that depend on a shuffle which no later job reads. */
    public void forget(ShuffleId shuffle) {
        for (ReadSite site : Objects.requireNonNullElse(readers.remove(shuffle), Set.<ReadSite>of())) {
            decided.remove(site);
            site.allShuffles()
                    .forEach(other -> readers.computeIfPresent(other, (id, sites) -> {
                        sites.remove(site);
                        return sites.isEmpty() ? null : sites;
                    }));
        }
    }

    /** Forgets the layout of a dataset that is no longer stored. */
    public void forget(NodeId dataset) {
        stored.remove(dataset);
    }
}
