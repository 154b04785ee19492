package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import java.util.Arrays;

/**
 * Determines how many tasks of a stage could run at once: the cores of the executors that were alive while tasks were
 * still being launched or, if the log lacks executors, the peak number of concurrent tasks.
 */
final class Cores {

    /** The driver records a task's end shortly after it reassigns the task's core. */
    private static final long LATE_MILLIS = 20;

    private Cores() {}

    static int during(Cluster cluster, TaskTable tasks) {
        int known = cluster.cores(firstLaunch(tasks), lastLaunch(tasks));
        return known > 0 ? known : Math.max(1, mostAtOnce(tasks));
    }

    static long firstLaunch(TaskTable tasks) {
        long first = Long.MAX_VALUE;
        for (int row = 0; row < tasks.rows(); row++) {
            first = Math.min(first, tasks.get(row, Measure.LAUNCHED));
        }
        return first;
    }

    static long lastLaunch(TaskTable tasks) {
        long last = 0;
        for (int row = 0; row < tasks.rows(); row++) {
            last = Math.max(last, tasks.get(row, Measure.LAUNCHED));
        }
        return last;
    }

    private static int mostAtOnce(TaskTable tasks) {
        long[] launches = new long[tasks.rows()];
        long[] finishes = new long[tasks.rows()];
        for (int row = 0; row < tasks.rows(); row++) {
            launches[row] = tasks.get(row, Measure.LAUNCHED);
            long late = Math.min(LATE_MILLIS, tasks.durationMillis(row) / 4);
            finishes[row] = launches[row] + tasks.durationMillis(row) - late;
        }
        Arrays.sort(launches);
        Arrays.sort(finishes);
        int most = 0;
        int ended = 0;
        for (int started = 0; started < launches.length; started++) {
            // A task that ends in the millisecond in which another starts made room for it.
            while (finishes[ended] <= launches[started] && ended < started) {
                ended++;
            }
            most = Math.max(most, started - ended + 1);
        }
        return most;
    }
}
