package io.evenkeel.internal.plan.adapt;

import io.evenkeel.internal.id.CachePiece;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How the reducers of a site are read: consecutive groups that hold every reducer once or, in an auxiliary stage, only the hot
 * ones. It is correct for any order of the shuffled rows, so it stays valid when map outputs are recomputed. Immutable.
 *
 * @param groups in the order of reducers
 * @param outcomes what the rules did, and what they left alone with the reason
 * @param hot for a round, the partitions that it writes to lanes
 * @param typicalLoad the load of an ordinary reducer; 0 if unknown
 */
public record ReadPlan(List<ReadGroup> groups, List<RuleOutcome> outcomes, List<HotPartition> hot, double typicalLoad) {

    /** The plan of an auxiliary stage that has nothing to do. */
    public static final ReadPlan NO_TASKS = new ReadPlan(List.of(), List.of());

    /** Copies the lists. */
    public ReadPlan {
        groups = List.copyOf(groups);
        outcomes = List.copyOf(outcomes);
        hot = List.copyOf(hot);
    }

    /** Creates a plan that no other one builds on. */
    public ReadPlan(List<ReadGroup> groups, List<RuleOutcome> outcomes) {
        this(groups, outcomes, List.of(), 0);
    }

    /** Returns a task for each reducer, or none in an auxiliary stage. */
    public static ReadPlan asPlanned(ReadSite site, List<RuleOutcome> outcomes) {
        int inputs = site.shuffles().size();
        return new ReadPlan(
                IntStream.range(0, site.isAuxiliary() ? 0 : site.reducers())
                        .mapToObj(reducer -> ReadGroup.whole(reducer, reducer + 1, inputs, 0))
                        .toList(),
                outcomes);
    }

    /** Returns whether there is a task for each reducer, as it was planned. */
    public boolean isAsPlanned() {
        return groups.stream().allMatch(ReadGroup::isPlain);
    }

    public int tasks() {
        return groups.stream().mapToInt(ReadGroup::tasks).reduce(0, Math::addExact);
    }

    /** Returns what the tasks read, in the order of reducers. */
    public List<TaskReadSpec> slices(int firstPartition) {
        List<TaskReadSpec> slices = new ArrayList<>();
        groups.forEach(group -> slices.addAll(group.slices(firstPartition)));
        return slices;
    }

    /** Returns the plan for a cached dataset, in which each task on a split reducer stores a piece of its own. */
    public ReadPlan inPieces(ReadSite site, int layout) {
        List<ReadGroup> changed = new ArrayList<>();
        for (ReadGroup group : groups) {
            changed.add(group.isSplit() ? inPieces(group.listedOn(site.shuffles()), layout) : group);
        }
        return new ReadPlan(changed, outcomes, hot, typicalLoad);
    }

    private static ReadGroup inPieces(ReadGroup group, int layout) {
        List<TaskReadSpec> pieces = new ArrayList<>();
        for (TaskReadSpec task : group.listed()) {
            CachePiece piece = new CachePiece(layout, pieces.size(), group.tasks());
            pieces.add(new TaskReadSpec(task.partition(), task.shares(), task.redirect(), piece, Map.of()));
        }
        return ReadGroup.of(group.first(), pieces, group.weight());
    }

    /** Returns the plan for readers of a cached dataset that only fetch its pieces and never compute them. */
    public ReadPlan storedPieces() {
        List<ReadGroup> stored = new ArrayList<>();
        for (ReadGroup group : groups) {
            List<TaskReadSpec> pieces = group.listed().stream()
                    .filter(task -> task.piece() != null)
                    .map(task -> new TaskReadSpec(task.partition(), List.of(), null, task.piece(), Map.of()))
                    .toList();
            stored.add(
                    pieces.isEmpty()
                            ? ReadGroup.whole(group.first(), group.end(), 1, group.weight())
                            : ReadGroup.of(group.first(), pieces, group.weight()));
        }
        return new ReadPlan(stored, List.of(), List.of(), typicalLoad);
    }

    /**
     * Rejects a plan that would return other rows than a task for each reducer, or that changes what must not change.
     *
     * @throws IllegalStateException if it is such a plan
     */
    public void check(ReadSite site) {
        int next = 0;
        for (ReadGroup group : groups) {
            boolean isSingle = group.end() == group.first() + 1;
            if (site.isAuxiliary()) {
                require(group.first() >= next && group.isListed(), "the reducers are not read once each", site);
            } else {
                require(group.first() == next, "a reducer is not read once", site);
                require(site.fixed().isEmpty() || (isSingle && !group.isSplit()), "the partitioning is fixed", site);
            }
            require(isSingle || !(site.countGiven() || group.isListed()), "the program set the partition count", site);
            if (!group.isListed()) {
                checkParts(group, site);
            }
            next = group.end();
        }
        require(site.isAuxiliary() ? next <= site.reducers() : next == site.reducers(), "other reducers", site);
    }

    private void checkParts(ReadGroup group, ReadSite site) {
        require(group.parts().size() == site.shuffles().size(), "a group has other inputs", site);
        require(group.isPlain() || site.inPlace().isEmpty(), "an operator in place reads no shuffle", site);
        for (int input = 0; input < group.parts().size(); input++) {
            if (group.parts().get(input) > 1) {
                boolean isSingle = group.end() == group.first() + 1;
                require(site.splittable().contains(input), "input " + input + " must not be read in parts", site);
                require(
                        !(site.operator() instanceof ReduceOperator.Sort)
                                || (isSingle && site.mayBeSplit(input, group.first())),
                        "reducer " + group.first() + " has several keys",
                        site);
            }
        }
    }

    private void require(boolean holds, String problem, ReadSite site) {
        if (!holds) {
            throw new IllegalStateException(
                    "the adaptive rules produced an invalid plan (" + problem + "): " + this + " for " + site);
        }
    }
}
