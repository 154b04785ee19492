package io.evenkeel.internal.scheduler.job;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.internal.task.TaskSplit;
import io.evenkeel.stats.TaskMetrics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Publishes the ends of attempts that have succeeded, with their splits and subtasks. Confined to the driver's loop. */
public final class TaskEnds {

    /** The rule that a split has in {@link EngineEvent.PlanAdapted}. */
    private static final String RULE = "straggler";

    private final EventBus events;
    private final StageBytes stages;
    private int subtasks;

    public TaskEnds(EventBus events, StageBytes stages) {
        this.events = events;
        this.stages = stages;
    }

    /** Publishes an attempt's end. Its accumulator updates include those of its subtasks. */
    public void succeeded(
            TaskAttemptId attempt,
            ExecutorId executor,
            TaskMetrics metrics,
            RowCounts rows,
            Map<AccumulatorId, Object> added,
            TaskSplit split) {
        if (!split.subtasks().isEmpty()) {
            String change = attempt.partition() + ", " + attempt.attempt() + ", is split into "
                    + split.subtasks().size() + " subtasks on "
                    + split.subtasks().stream()
                            .map(TaskSplit.Subtask::executor)
                            .distinct()
                            .sorted()
                            .map(ExecutorId::toString)
                            .collect(Collectors.joining(", "));
            events.publish(new EngineEvent.PlanAdapted(attempt.stage(), RULE, change, split.reason()));
        }
        for (TaskSplit.Subtask subtask : split.subtasks()) {
            TaskAttemptId id = new TaskAttemptId(
                    attempt.stage(), attempt.stageAttempt(), attempt.partition(), AttemptNumber.ofSubtask(subtasks++));
            events.publish(new EngineEvent.TaskStarted(id, subtask.executor(), false));
            publish(id, subtask.executor(), subtask.metrics(), subtask.rows(), Map.copyOf(subtask.added()));
        }
        publish(attempt, executor, metrics, rows, split.ownShareOf(added));
    }

    private void publish(
            TaskAttemptId id,
            ExecutorId executor,
            TaskMetrics metrics,
            RowCounts rows,
            Map<AccumulatorId, Object> added) {
        rows.event(id).ifPresent(events::publish);
        events.publish(
                new EngineEvent.TaskEnded(id, executor, Optional.empty(), metrics, stages.updates(id.stage(), added)),
                stages.detail(id.stage(), added, rows));
    }
}
