package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.TaskProblem;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.scheduler.job.StageBytes;
import io.evenkeel.internal.scheduler.job.TaskEnds;
import io.evenkeel.internal.scheduler.task.Decision;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.stats.TaskMetrics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The running attempts, whose starts and ends it publishes: each start is followed by exactly one end, also where an
 * executor is lost. Confined to the driver's loop.
 */
final class RunningAttempts {

    /** The interval between progress events. */
    static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

    /** Where and since when an attempt runs. */
    private record Run(ExecutorId executor, long startNanos) {}

    private final EventBus events;
    private final TaskEnds ends;
    private final Map<TaskAttemptId, Run> running = new LinkedHashMap<>();
    private long toldNanos;

    RunningAttempts(EventBus events, StageBytes stages) {
        this.events = events;
        this.ends = new TaskEnds(events, stages);
    }

    void started(Decision.LaunchTask launch) {
        running.put(launch.attempt(), new Run(launch.executor(), System.nanoTime()));
        events.publish(new EngineEvent.TaskStarted(launch.attempt(), launch.executor(), launch.speculative()));
    }

    /** An attempt ended; has no effect if it was abandoned with its executor. */
    void ended(AttemptEnded ended) {
        Run run = running.get(ended.attempt());
        if (run == null || !run.executor().equals(ended.executor())) {
            return;
        }
        running.remove(ended.attempt());
        TaskOutcome outcome = ended.outcome();
        FailedAttempt failure = ended.failure();
        if (failure == null) {
            ends.succeeded(
                    ended.attempt(),
                    ended.executor(),
                    outcome.metrics(),
                    outcome.rows(),
                    added(outcome),
                    outcome.split());
        } else {
            events.publish(
                    new EngineEvent.TaskEnded(
                            ended.attempt(),
                            ended.executor(),
                            Optional.of(failure.problem()),
                            outcome.metrics(),
                            List.of()),
                    failure.detail(failure.failure().message()));
        }
    }

    boolean isEmpty() {
        return running.isEmpty();
    }

    /** Publishes the progress of attempts that have run for a while, at most once per interval. */
    void tellProgress(Map<ExecutorId, ExecutorHandle> executors) {
        long now = System.nanoTime();
        if (running.isEmpty() || now - toldNanos < PROGRESS_INTERVAL.toNanos()) {
            return;
        }
        toldNanos = now;
        running.forEach((attempt, run) -> {
            long nanos = now - run.startNanos();
            ExecutorHandle executor = executors.get(run.executor());
            if (executor != null && nanos >= PROGRESS_INTERVAL.toNanos()) {
                TaskMetrics metrics = executor.progress(attempt, nanos);
                if (metrics != null) {
                    events.publish(new EngineEvent.TaskProgressed(attempt, run.executor(), metrics));
                }
            }
        });
    }

    /** Ends all attempts that ran on this executor. */
    void lost(ExecutorId executor, String reason) {
        for (Map.Entry<TaskAttemptId, Run> run : List.copyOf(running.entrySet())) {
            if (run.getValue().executor().equals(executor)) {
                giveUp(run.getKey(), executor, new TaskProblem.ExecutorLost(executor.value() + " was lost: " + reason));
            }
        }
    }

    /** Abandons all attempts. */
    void giveUpAll(String reason) {
        Map.copyOf(running)
                .forEach((attempt, run) -> giveUp(attempt, run.executor(), new TaskProblem.Cancelled(reason)));
    }

    private void giveUp(TaskAttemptId attempt, ExecutorId executor, TaskProblem problem) {
        running.remove(attempt);
        events.publish(
                new EngineEvent.TaskEnded(attempt, executor, Optional.of(problem), TaskMetrics.none(), List.of()));
    }

    private static Map<AccumulatorId, Object> added(TaskOutcome outcome) {
        return outcome instanceof TaskOutcome.Mapped mapped
                ? mapped.added()
                : outcome instanceof TaskOutcome.Answered answered ? answered.added() : Map.of();
    }
}
