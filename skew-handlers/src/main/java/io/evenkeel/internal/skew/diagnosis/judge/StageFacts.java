package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts that a verdict on a stage is based on.
 *
 * @param cores how many tasks could run at once
 * @param hotKeys of the shuffles that it reads, if the log has them
 * @param language of the application
 */
record StageFacts(
        StageLog stage,
        StagePlan plan,
        StageTasks tasks,
        int cores,
        Cluster cluster,
        StageLoad load,
        List<HotKey> hotKeys,
        Language language) {

    /** Returns how long the stage takes in the replay. */
    long scheduleMillis() {
        return load.millisAlone();
    }

    /** Returns how much shorter the stage is with other tasks. */
    long saving(long[] work) {
        return scheduleMillis() - load.withWork(work).millisAlone();
    }

    /** Returns whether it ran only some partitions of its RDD, as first, take, show and retried stages do. */
    boolean isPartial() {
        return isPartial(stage);
    }

    static boolean isPartial(StageLog stage) {
        return stage.declaredTasks() > 0
                && stage.rdds().stream()
                        .max(Comparator.comparingInt(RddInfo::id))
                        .filter(last -> last.partitions() > stage.declaredTasks())
                        .isPresent();
    }

    /**
     * Returns whether it is Spark's own job to list files or read their schemas. One call of the program, such as {@code load},
     * then parallelizes the paths, maps them and collects the result.
     */
    boolean listsFiles() {
        List<RddInfo> rdds = stage.rdds();
        return !plan.streaming()
                && rdds.stream().anyMatch(rdd -> rdd.operator().equals("parallelize"))
                && rdds.stream().anyMatch(rdd -> rdd.operator().equals("mapPartitions"))
                && rdds.stream()
                        .allMatch(rdd -> rdd.callSite().equals(stage.name())
                                && rdd.operator().matches("parallelize|mapPartitions|map"));
    }

    /** Returns whether Python workers do part of its work; the log has no CPU time of these. */
    boolean runsPython() {
        return StagePlans.runsPython(stage)
                || Stream.of("Python", "InPandas", "InArrow")
                        .anyMatch(word -> plan.node(word).isPresent());
    }
}
