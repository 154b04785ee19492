package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Work that several stages did.
 *
 * @param stages in the order in which they ran
 * @param cached the later stages as they would run with a cache; empty if the log does not show the cost of the shared work
 * @param callSite the line that creates the shared result; empty if the log lacks it
 */
record Repeat(List<JudgedStage> stages, String text, Map<StageLoad, StageLoad> cached, String callSite) {

    /** Returns a repeat in which the shared work is all of the cheapest stage. */
    static Repeat measured(List<JudgedStage> stages, String text) {
        double shared = stages.stream()
                .mapToDouble(stage -> stage.verdict().durations().sum())
                .min()
                .orElse(0);
        Map<StageLoad, StageLoad> cached = new HashMap<>();
        for (JudgedStage stage : stages.subList(1, stages.size())) {
            StageTasks tasks = stage.facts().tasks();
            double own = 1 - shared / Math.max(1, stage.verdict().durations().sum());
            long[] work = tasks.overhead();
            Arrays.setAll(work, i -> Math.max(work[i], Math.round(own * tasks.durations()[i])));
            cached.put(stage.load(), stage.load().withWork(work));
        }
        return new Repeat(stages, text, cached, "");
    }

    Repeat at(String line) {
        return new Repeat(stages, text, cached, line);
    }

    List<Integer> stageIds() {
        return stages.stream().map(stage -> stage.verdict().stageId()).toList();
    }
}
