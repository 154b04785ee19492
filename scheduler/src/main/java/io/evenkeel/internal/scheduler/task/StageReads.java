package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.plan.adapt.ReadGroup;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The tasks of a stage and what each reads, as decided when its inputs were complete; never decided again. Immutable.
 *
 * <p>Some tasks are siblings: they read parts of the same rows. Where these may come in another order when a map runs
 * again, the siblings' inputs must have been split from the same map outputs.
 */
public final class StageReads {

    private final List<PartitionIndex> order;
    private final List<TaskReadSpec> slices;
    private final BitSet siblings;
    private final Map<ShuffleId, Boolean> cutInputs;

    private StageReads(
            List<PartitionIndex> order, List<TaskReadSpec> slices, BitSet siblings, Map<ShuffleId, Boolean> cutInputs) {
        this.order = order;
        this.slices = slices;
        this.siblings = siblings;
        this.cutInputs = cutInputs;
    }

    /**
     * Returns the tasks of a stage by the plans for its sites.
     *
     * @param plans one for each of the stage's sites
     */
    static StageReads of(StageSpec spec, List<ReadPlan> plans, boolean ordersSplits) {
        List<Long> weights = new ArrayList<>();
        List<TaskReadSpec> slices = new ArrayList<>();
        BitSet siblings = new BitSet();
        Map<ShuffleId, Boolean> cutInputs = new LinkedHashMap<>();
        Map<NodeId, Map<Integer, List<TaskReadSpec>>> nested = new HashMap<>();
        boolean asPlanned = plans.stream().allMatch(ReadPlan::isAsPlanned);
        int partition = 0;
        for (int i = 0; i < plans.size(); i++) {
            ReadSite site = spec.reads().get(i);
            if (site.nestedAt().isPresent()) {
                addNested(nested, site.nestedAt().get(), plans.get(i));
                continue;
            }
            addPlain(slices, weights, partition, site.firstPartition());
            for (ReadGroup group : plans.get(i).groups()) {
                if (group.isSplit() && addCutInputs(group, site, cutInputs)) {
                    siblings.set(weights.size(), weights.size() + group.tasks());
                }
                weights.addAll(Collections.nCopies(group.tasks(), group.weight()));
            }
            if (!asPlanned) {
                slices.addAll(plans.get(i).slices(site.firstPartition()));
            }
            partition = site.firstPartition() + site.reducers();
        }
        addPlain(slices, weights, partition, spec.tasks());
        List<TaskReadSpec> adapted = asPlanned
                ? List.of()
                : slices.stream().map(slice -> slice.withNested(nested)).toList();
        return new StageReads(
                largestFirst(ordersSplits && !spec.splitSizes().isEmpty() ? spec.splitSizes() : weights),
                adapted,
                siblings,
                cutInputs);
    }

    private static void addNested(Map<NodeId, Map<Integer, List<TaskReadSpec>>> nested, NodeId node, ReadPlan plan) {
        for (ReadGroup group : plan.groups()) {
            if (!group.isPlain()) {
                nested.computeIfAbsent(node, id -> new HashMap<>()).put(group.first(), group.slices(0));
            }
        }
    }

    /** Returns the largest tasks first, so that none of them starts when the others end; ties are ordered by number. */
    private static List<PartitionIndex> largestFirst(List<Long> weights) {
        return IntStream.range(0, weights.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(weights::get).reversed())
                .map(PartitionIndex::new)
                .toList();
    }

    private static void addPlain(List<TaskReadSpec> slices, List<Long> weights, int from, int to) {
        for (int partition = from; partition < to; partition++) {
            slices.add(new TaskReadSpec(partition, List.of()));
            weights.add(0L);
        }
    }

    /** Notes the shuffles whose rows the tasks of a group divide among them. Returns whether there are any. */
    private static boolean addCutInputs(ReadGroup group, ReadSite site, Map<ShuffleId, Boolean> cutInputs) {
        boolean isCut = false;
        for (TaskReadSpec task : group.listedOn(site.shuffles()).listed()) {
            Redirect redirect = task.redirect();
            for (int input = 0; redirect != null && input < task.shares().size(); input++) {
                ShuffleId shuffle = redirect.shuffles().get(input);
                // Which rows are in a lane may depend on how the round's input was divided.
                if (!task.shares().get(input).isWhole()
                        || (redirect.part() != null && !site.shuffles().contains(shuffle))) {
                    cutInputs.computeIfAbsent(shuffle, site::isPinned);
                    isCut = true;
                }
            }
        }
        return isCut;
    }

    public int tasks() {
        return order.size();
    }

    /** Returns whether the tasks are not the partitions as they were planned. */
    public boolean isAdapted() {
        return !slices.isEmpty();
    }

    /** Returns a task's read spec, unless it reads its planned partition. */
    public Optional<TaskReadSpec> slice(PartitionIndex task) {
        return isAdapted() ? Optional.of(slices.get(task.value())) : Optional.empty();
    }

    /** Returns whether the task has siblings. */
    boolean isSibling(PartitionIndex task) {
        return siblings.get(task.value());
    }

    /** Returns whether siblings must all run again if one of their inputs is recomputed. */
    boolean hasPinnedSiblings() {
        return cutInputs.containsValue(true);
    }

    int siblingCount() {
        return siblings.cardinality();
    }

    /** Returns all tasks that have siblings. */
    List<PartitionIndex> siblings() {
        return siblings.stream().mapToObj(PartitionIndex::new).toList();
    }

    /**
     * Returns the inputs that siblings were split from, each with whether recomputing it is certain to reorder its
     * rows.
     */
    Map<ShuffleId, Boolean> cutInputs() {
        return cutInputs;
    }

    /** Returns all tasks, in the order in which to start them. */
    public List<PartitionIndex> order() {
        return order;
    }
}
