package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Turns the task attempts of a stage into the load that the replay schedules. Stateless. */
final class StageLoads {

    private StageLoads() {}

    /**
     * Returns the load of a stage attempt.
     *
     * @param repeats whether an earlier attempt had succeeded, so that all of this one only restores lost output
     */
    static StageLoad of(StageLog stage, StageTasks tasks, int cores, long start, long end, boolean repeats) {
        TaskTable table = tasks.table();
        Map<Integer, Long> spent = table.rows() == tasks.count() ? new HashMap<>() : spentByPartition(stage, end);
        long[] work = tasks.durations().clone();
        long[] lost = new long[work.length];
        // The tasks that still ran when another one failed the stage did no useful work.
        boolean aborted = !stage.failureReason().isEmpty() && stage.count(TaskOutcome.FAILED) > 0;
        for (int i = 0; i < work.length; i++) {
            Long all = spent.remove(table.index(tasks.row(i)));
            lost[i] = all == null ? 0 : Math.max(0, all - work[i]);
            if (repeats || (aborted && !tasks.hasEnded(i))) {
                lost[i] += work[i];
                work[i] = 0;
            }
        }
        long[] neverSucceeded =
                spent.values().stream().mapToLong(Long::longValue).toArray();
        Map<TimePart, long[]> included = Map.of(
                TimePart.GARBAGE_COLLECTION, tasks.column(Measure.GC_MILLIS),
                TimePart.FETCH_WAIT, tasks.column(Measure.FETCH_WAIT_MILLIS),
                TimePart.SCHEDULING, tasks.overhead());
        boolean stillRuns = stage.completed() == 0 && stage.count(TaskOutcome.FAILED) == 0;
        return stillRuns
                ? new StageLoad(start, end, cores, concat(work, neverSucceeded), included, lost, 0)
                : new StageLoad(start, end, cores, work, included, concat(lost, neverSucceeded), 0);
    }

    /** Returns how long any attempt of each partition ran. A speculative copy overlaps the attempt that it copies. */
    private static Map<Integer, Long> spentByPartition(StageLog stage, long end) {
        TaskTable table = stage.tasks();
        Map<Integer, Long> spent = new LinkedHashMap<>();
        Map<Integer, Long> until = new HashMap<>();
        IntStream.range(0, table.rows())
                .boxed()
                .sorted(Comparator.comparingLong(row -> table.get(row, Measure.LAUNCHED)))
                .forEach(row -> {
                    int partition = table.index(row);
                    long from = Math.max(table.get(row, Measure.LAUNCHED), until.getOrDefault(partition, 0L));
                    long to = Math.max(from, Math.min(end, table.get(row, Measure.FINISHED)));
                    spent.merge(partition, to - from, Long::sum);
                    until.put(partition, to);
                });
        spent.remove(-1); // attempts without an index cannot be matched
        return spent;
    }

    private static long[] concat(long[] first, long[] second) {
        return LongStream.concat(Arrays.stream(first), Arrays.stream(second)).toArray();
    }
}
