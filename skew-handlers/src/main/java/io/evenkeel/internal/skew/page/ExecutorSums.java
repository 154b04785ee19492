package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.EnumMap;
import java.util.Map;

/** The totals of one executor's task attempts. Confined to one thread. */
final class ExecutorSums {

    private final Map<TaskOutcome, Integer> tasks = new EnumMap<>(TaskOutcome.class);
    private final Map<Measure, Long> sums = new EnumMap<>(Measure.class);
    private long millis;

    /** Returns the totals of each executor, in the order of {@link ApplicationLog#executors()}. */
    static ExecutorSums[] of(ApplicationLog log) {
        ExecutorSums[] all = new ExecutorSums[log.executors().size()];
        for (int i = 0; i < all.length; i++) {
            all[i] = new ExecutorSums();
        }
        for (StageLog stage : log.stages()) {
            add(all, stage.tasks());
        }
        return all;
    }

    /** Adds the tasks of a stage to those of their executors. */
    static void add(ExecutorSums[] all, TaskTable tasks) {
        for (int row = 0; row < tasks.rows(); row++) {
            ExecutorSums executor = all[tasks.executor(row)];
            executor.tasks.merge(tasks.outcome(row), 1, Integer::sum);
            executor.millis += tasks.durationMillis(row);
            for (Measure measure : Measure.values()) {
                long value = tasks.get(row, measure);
                if (value != 0) {
                    executor.sums.merge(measure, value, Long::sum);
                }
            }
        }
    }

    int count(TaskOutcome outcome) {
        return tasks.getOrDefault(outcome, 0);
    }

    int count() {
        return tasks.values().stream().mapToInt(Integer::intValue).sum();
    }

    long sum(Measure measure) {
        return sums.getOrDefault(measure, 0L);
    }

    /** Returns the time of all of them. */
    long millis() {
        return millis;
    }
}
