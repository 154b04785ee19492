package io.evenkeel.internal.scheduler.job;

import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanText;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.dag.StagePlanner;
import io.evenkeel.internal.scheduler.dag.StageText;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A plan and its stages as text, for {@code explain()}. Stateless. */
public final class StageExplanation {

    private StageExplanation() {}

    /**
     * Explains a plan.
     *
     * @param remarks returns the text to print after a node
     * @param planner one that has planned nothing yet
     * @param readings how shuffles were read so far
     * @param runner reports the cached state of persisted datasets
     */
    public static String of(
            PlanNode plan,
            Function<PlanNode, String> remarks,
            StagePlanner planner,
            ShuffleWriterSelector selector,
            DecidedReads readings,
            PlanRunner runner) {
        PartitionAction<Object, Object> nothing = PartitionAction.ofAnyPartitions((rows, context) -> 0);
        List<PartitionIndex> all = IntStream.range(0, plan.partitions())
                .mapToObj(PartitionIndex::new)
                .toList();
        PlannedJob planned = planner.plan(new JobId(0), plan, nothing, all, new CallSite("explain", "the action"));
        return "Plan\n" + PlanText.of(plan, node -> inStore(node, remarks, runner)) + "Stages\n"
                + StageText.of(planned.stages(), spec -> selector.choose(spec).reason(), readings::textOf);
    }

    private static String inStore(PlanNode node, Function<PlanNode, String> remarks, PlanRunner runner) {
        if (!(node instanceof CacheNode cache)) {
            return remarks.apply(node);
        }
        return runner.isKept(cache.id())
                ? runner.kept(cache) + " of " + cache.partitions() + " in store"
                : "unpersisted";
    }
}
