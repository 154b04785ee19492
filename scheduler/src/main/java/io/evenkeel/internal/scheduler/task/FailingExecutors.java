package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks task failures by executor, and which executors are temporarily excluded. Confined to the scheduler's thread.
 */
final class FailingExecutors {

    private final ExclusionSettings settings;

    /** The times of task failures, oldest first. */
    private final Map<ExecutorId, Deque<Long>> failures = new HashMap<>();

    private final Map<ExecutorId, Long> excludedUntil = new HashMap<>();

    FailingExecutors(ExclusionSettings settings) {
        this.settings = settings;
    }

    /** Records a task failure, and returns whether that excludes its executor. */
    boolean failed(ExecutorId executor, long nowMillis) {
        if (!settings.isEnabled()) {
            return false;
        }
        Deque<Long> here = failures.computeIfAbsent(executor, unknown -> new ArrayDeque<>());
        here.add(nowMillis);
        while (here.getFirst() < nowMillis - settings.timeoutMillis()) {
            here.removeFirst();
        }
        if (here.size() < settings.maxFailures() || isExcluded(executor, nowMillis)) {
            return false;
        }
        excludedUntil.put(executor, nowMillis + settings.timeoutMillis());
        here.clear();
        return true;
    }

    boolean isExcluded(ExecutorId executor, long nowMillis) {
        Long until = excludedUntil.get(executor);
        return until != null && nowMillis < until;
    }

    void lost(ExecutorId executor) {
        failures.remove(executor);
        excludedUntil.remove(executor);
    }
}
