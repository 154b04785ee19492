package io.evenkeel.perf.workload;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the task balance of stages, in input plus output records. Not thread-safe.
 *
 * @param <S> the stage identifier
 */
public final class StageWork<S> {

    private static final int FEWEST_TASKS = 8;

    private final Map<S, List<Long>> work = new LinkedHashMap<>();

    /** Adds a task. A stage's tasks are ignored until one of them has read a shuffle. */
    public void add(S stage, long recordsRead, long recordsWritten) {
        if (recordsRead > 0 || work.containsKey(stage)) {
            work.computeIfAbsent(stage, first -> new ArrayList<>()).add(recordsRead + recordsWritten);
        }
    }

    /** Returns the largest max-to-median ratio among stages with at least eight tasks; 1 if there is none. */
    public double maxOverMedian() {
        double largest = 1;
        for (List<Long> tasks : work.values()) {
            if (tasks.size() >= FEWEST_TASKS) {
                List<Long> sorted = tasks.stream().sorted().toList();
                long median = Math.max(1, sorted.get(sorted.size() / 2));
                largest = Math.max(largest, (double) sorted.get(sorted.size() - 1) / median);
            }
        }
        return largest;
    }
}
