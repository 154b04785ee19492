package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Detects joins that compare every row with every row, and keep few of the pairs. Stateless. */
final class NestedLoopRule {

    private static final long MIN_MILLIS = 2_000;

    /** A loop over fewer rows costs about as much as a hash lookup. */
    private static final long MIN_BUILD_ROWS = 100;

    /** A join that outputs more of its pairs is busy with its result, not with comparing. */
    private static final double MAX_MATCHES = 0.1;

    private NestedLoopRule() {}

    static Optional<PlanNode> join(StagePlan plan) {
        return plan.node("NestedLoopJoin").or(() -> plan.node("CartesianProduct"));
    }

    static Optional<StageFinding> find(StageFacts facts, ApplicationLog application) {
        PlanNode join = join(facts.plan()).orElse(null);
        if (join == null || facts.scheduleMillis() < MIN_MILLIS) {
            return Optional.empty();
        }
        StageTasks tasks = facts.tasks();
        String condition = JoinText.of(join.text()).condition();
        // Spark evaluates a Python UDF of a join condition in a filter after a cross join.
        List<PlanNode> after =
                facts.plan().nodes().subList(0, facts.plan().nodes().indexOf(join));
        Optional<PlanNode> result = condition.isEmpty()
                ? after.stream().filter(node -> node.name().equals("Filter")).findFirst()
                : Optional.of(join);
        if (result.isEmpty()) {
            return Optional.empty();
        }
        long build = facts.plan().node("BroadcastExchange").stream()
                .flatMapToLong(node -> rows(node).stream())
                .map(application::driverMetric)
                .sum();
        long matches =
                rows(result.get()).stream().map(facts.stage()::accumulated).sum();
        double streamed = Distribution.of(tasks.records()).sum();
        double pairs = streamed * (double) build;
        if (pairs > 0 && (build < MIN_BUILD_ROWS || matches > MAX_MATCHES * pairs)) {
            return Optional.empty();
        }
        double remaining =
                pairs > 0 ? Math.min(1, (streamed + (double) build + (double) matches) / pairs) : MAX_MATCHES;
        long[] work = tasks.overhead();
        for (int i = 0; i < work.length; i++) {
            work[i] += Math.round(remaining * (tasks.durations()[i] - work[i]));
        }
        String text = join.name() + " has no equality to hash on, and compares "
                + (pairs > 0 ? Words.count(pairs) + " pairs" : "all pairs") + " of rows to output "
                + Words.count(matches)
                + (condition.isEmpty() ? "" : "; the condition is " + condition);
        return Optional.of(StageFinding.of(StageClass.NESTED_LOOP_JOIN, text, facts, work));
    }

    private static OptionalLong rows(PlanNode node) {
        return node.accumulator("number of output rows");
    }
}
