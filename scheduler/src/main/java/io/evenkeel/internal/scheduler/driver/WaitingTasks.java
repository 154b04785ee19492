package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.id.TaskAttemptId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds tasks that have waited for a while, possibly for a job that one of their functions runs on another thread.
 * Confined to the driver's loop.
 */
final class WaitingTasks {

    private static final long LONG_NANOS = Duration.ofMillis(300).toNanos();

    /** The time at which each attempt was first seen waiting, for those that were waiting at every check since. */
    private final Map<TaskAttemptId, Long> since = new HashMap<>();

    /** Returns the attempts that were waiting at every check for a while. */
    Set<TaskAttemptId> look(Collection<ExecutorHandle> executors) {
        long now = System.nanoTime();
        Set<TaskAttemptId> waiting = new HashSet<>();
        executors.forEach(executor -> waiting.addAll(executor.waiting()));
        since.keySet().retainAll(waiting);
        waiting.forEach(attempt -> since.putIfAbsent(attempt, now));
        return since.entrySet().stream()
                .filter(entry -> now - entry.getValue() >= LONG_NANOS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
