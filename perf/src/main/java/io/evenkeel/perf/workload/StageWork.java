package io.evenkeel.perf.workload;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the task balance of stages, in input plus output records. Not thread-safe.
 *
 * @param <S> the stage identifier
 */
public final class StageWork<S> {

    private static final int FEWEST_TASKS = 8;

    private final Map<S, List<Long>> work = new LinkedHashMap<>();
    private final Set<S> reducing = new HashSet<>();

    /** Adds a task. A stage in which no task has read a shuffle is ignored. */
    public void add(S stage, long recordsRead, long recordsWritten) {
        work.computeIfAbsent(stage, first -> new ArrayList<>()).add(recordsRead + recordsWritten);
        if (recordsRead > 0) {
            reducing.add(stage);
        }
    }

    /** Returns the largest max-to-median ratio among stages with at least eight tasks; 1 if there is none. */
    public double maxOverMedian() {
        double largest = 1;
        for (S stage : reducing) {
            List<Long> tasks = work.getOrDefault(stage, List.of());
            if (tasks.size() >= FEWEST_TASKS) {
                List<Long> sorted = tasks.stream().sorted().toList();
                long median = Math.max(1, sorted.get(sorted.size() / 2));
                largest = Math.max(largest, (double) sorted.get(sorted.size() - 1) / median);
            }
        }
        return largest;
    }
}
