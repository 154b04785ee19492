package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.HotKeyLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.ShuffleLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Extracts the logged facts on the shuffles that a stage reads and writes. Stateless. */
final class Shuffles {

    private static final int MAX_KEYS = 10;

    private Shuffles() {}

    /** Returns the hot keys of a stage's input, those with the largest share first. */
    static List<HotKey> hotKeys(ApplicationLog application, StageLog stage, boolean redactKeys) {
        List<HotKey> found = new ArrayList<>();
        for (int parent : stage.parents()) {
            ShuffleLog shuffle = application.shuffleOf(parent).orElse(null);
            if (shuffle == null || shuffle.records() <= 0) {
                continue;
            }
            for (HotKeyLog key : shuffle.hotKeys()) {
                double records = shuffle.records();
                found.add(new HotKey(
                        redactKeys ? Words.hash(key.key()) : key.key(),
                        key.atLeast(),
                        key.atMost(),
                        Math.min(1, key.atLeast() / records),
                        Math.min(1, key.atMost() / records),
                        parent));
            }
        }
        found.sort(Comparator.comparingDouble(HotKey::shareAtLeast).reversed());
        return found.subList(0, Math.min(MAX_KEYS, found.size()));
    }

    /**
     * Returns the total input of a stage, as its parent stages wrote it; zeros if the log lacks one of these, or a task
     * that never started may have had a part.
     */
    static StageTasks.Left left(ApplicationLog application, StageLog stage, StagePlan plan) {
        if (stage.succeeded() || StageTasks.of(stage).count() != stage.declaredTasks()) {
            return new StageTasks.Left(0, 0);
        }
        return total(application, stage, plan);
    }

    /** Returns the size of the shuffles that a stage reads; zeros if the log lacks one. */
    static StageTasks.Left total(ApplicationLog application, StageLog stage, StagePlan plan) {
        List<Long> ofPlan = written(application, plan.nodes(), "shuffle records written");
        if (!ofPlan.isEmpty()) {
            long all = ofPlan.stream().mapToLong(Long::longValue).sum();
            long size = written(application, plan.nodes(), "shuffle bytes written").stream()
                    .mapToLong(Long::longValue)
                    .sum();
            return new StageTasks.Left(size, all);
        }
        long bytes = 0;
        long records = 0;
        boolean known = !stage.parents().isEmpty();
        for (int parent : stage.parents()) {
            Optional<StageTasks> writers = application.stages().stream()
                    .filter(each -> each.id() == parent && each.succeeded())
                    .map(StageTasks::of)
                    .findFirst();
            known &= writers.isPresent();
            bytes +=
                    writers.map(tasks -> tasks.sum(Measure.SHUFFLE_WRITE_BYTES)).orElse(0L);
            records += writers.map(tasks -> tasks.sum(Measure.SHUFFLE_WRITE_RECORDS))
                    .orElse(0L);
        }
        return known ? new StageTasks.Left(bytes, records) : new StageTasks.Left(0, 0);
    }

    /**
     * Returns the amount written to each shuffle among some operators of a SQL query, as its plan counts it. A stage that
     * adaptive execution planned again has parents that never ran, but the same shuffles.
     */
    static List<Long> written(ApplicationLog application, List<PlanNode> nodes, String metric) {
        List<Long> found = new ArrayList<>();
        for (PlanNode node : nodes) {
            OptionalLong accumulator = node.accumulator(metric);
            if (accumulator.isPresent()) {
                found.add(application.stages().stream()
                        .mapToLong(stage -> stage.accumulated(accumulator.getAsLong()))
                        .max()
                        .orElse(0));
            }
        }
        return found;
    }

    static Optional<WriterChoice> writer(ApplicationLog application, StageLog stage) {
        return application
                .shuffleOf(stage.id())
                .filter(shuffle -> !shuffle.writer().isEmpty())
                .map(shuffle -> new WriterChoice(shuffle.writer(), shuffle.reason()));
    }
}
