package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * How busy an executor was while the application ran.
 *
 * @param cores 0 if the log lacks it
 * @param percent the share of its cores that ran tasks, for each of the equal intervals of the application's time; -1
 *     while the executor was not alive
 */
public record ExecutorLane(String executor, String host, int cores, List<Integer> percent) {

    private static final int STEPS = 120;
    private static final int MAX_LANES = 40;

    /** Copies the list. */
    public ExecutorLane {
        percent = List.copyOf(percent);
    }

    /** Returns the busiest executors, in the order in which they were added. */
    static List<ExecutorLane> of(ApplicationLog application, long start, long millis) {
        int executors = application.executors().size();
        double step = Math.max(1, millis / (double) STEPS);
        double[][] busy = new double[executors][];
        double[] sums = new double[executors];
        for (StageLog stage : application.stages()) {
            TaskTable tasks = stage.tasks();
            for (int row = 0; row < tasks.rows(); row++) {
                int executor = tasks.executor(row);
                if (busy[executor] == null) {
                    busy[executor] = new double[STEPS];
                }
                double launched = (double) tasks.get(row, Measure.LAUNCHED) - start;
                add(busy[executor], step, launched, launched + (double) tasks.durationMillis(row));
                sums[executor] += tasks.durationMillis(row);
            }
        }
        List<Integer> most = new ArrayList<>();
        for (int i = 0; i < executors; i++) {
            if (busy[i] != null || application.executors().get(i).cores() > 0) {
                most.add(i);
            }
        }
        most.sort(Comparator.comparingDouble((Integer i) -> sums[i]).reversed());
        return most.stream()
                .limit(MAX_LANES)
                .sorted()
                .map(i -> lane(application.executors().get(i), busy[i], step, start))
                .toList();
    }

    private static void add(double[] busy, double step, double from, double to) {
        for (int i = (int) Math.max(0, from / step); i < busy.length && i * step < to; i++) {
            busy[i] += Math.max(0, Math.min(to, (i + 1) * step) - Math.max(from, i * step)) / step;
        }
    }

    private static ExecutorLane lane(ExecutorLog executor, double[] busy, double step, long start) {
        double[] tasks = busy == null ? new double[STEPS] : busy;
        // If the core count is unknown, use the peak number of concurrent tasks.
        double cores = executor.cores() > 0
                ? executor.cores()
                : Arrays.stream(tasks).max().orElse(0);
        List<Integer> percent = new ArrayList<>();
        for (int i = 0; i < STEPS; i++) {
            boolean lived = start + (i + 1) * step >= executor.added()
                    && (executor.removed() == 0 || start + i * step <= executor.removed());
            int part = (int) Math.ceil(100 * Math.min(1, tasks[i] / Math.max(1, cores)));
            percent.add(part > 0 || lived ? part : -1);
        }
        return new ExecutorLane(executor.id(), executor.host(), executor.cores(), percent);
    }
}
