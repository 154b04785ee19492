package io.evenkeel.internal.event.log;

import io.evenkeel.event.AccumulatorUpdate;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;
import io.evenkeel.stats.TaskTimes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds the subtasks of a split attempt to that attempt, because Spark's log format has one task for each partition. Their
 * events directly precede the attempt's end. Confined to the log's thread.
 */
final class SubtaskTotals {

    private final List<EngineEvent.TaskEnded> ended = new ArrayList<>();
    private long vectorizedRows;
    private long rowWiseRows;

    /** Returns whether an event is of a subtask, and then retains its numbers. */
    boolean absorb(EngineEvent event) {
        if (event instanceof EngineEvent.TaskEnded end && end.task().attempt().isSubtask()) {
            return ended.add(end);
        } else if (event instanceof EngineEvent.TaskRowsCounted rows
                && rows.task().attempt().isSubtask()) {
            vectorizedRows += rows.vectorizedRows();
            rowWiseRows += rows.rowWiseRows();
            return true;
        }
        return event instanceof EngineEvent.TaskStarted start
                && start.task().attempt().isSubtask();
    }

    EngineEvent.TaskRowsCounted addTo(EngineEvent.TaskRowsCounted rows) {
        return new EngineEvent.TaskRowsCounted(
                rows.task(), rows.vectorizedRows() + vectorizedRows, rows.rowWiseRows() + rowWiseRows);
    }

    /** Returns the end of an attempt with the counts and the CPU time of its subtasks, and forgets these. */
    EngineEvent.TaskEnded addTo(EngineEvent.TaskEnded task) {
        if (ended.isEmpty()) {
            return task;
        }
        TaskMetrics metrics = task.metrics();
        Map<Integer, AccumulatorUpdate> updates = new LinkedHashMap<>();
        task.added().forEach(update -> updates.put(update.id(), update));
        for (EngineEvent.TaskEnded subtask : ended) {
            if (subtask.task().stage().equals(task.task().stage())
                    && subtask.task().partition().equals(task.task().partition())) {
                metrics = metrics.plus(withCpuTimeOnly(subtask.metrics()));
                subtask.added()
                        .forEach(update -> updates.merge(
                                update.id(),
                                update,
                                (sum, more) ->
                                        new AccumulatorUpdate(sum.id(), sum.name(), sum.amount() + more.amount())));
            }
        }
        ended.clear();
        vectorizedRows = 0;
        rowWiseRows = 0;
        return new EngineEvent.TaskEnded(
                task.task(), task.executor(), task.problem(), metrics, List.copyOf(updates.values()));
    }

    /** Returns the metrics without wall time, which is already part of the parent task's. */
    private static TaskMetrics withCpuTimeOnly(TaskMetrics subtask) {
        TaskCounters counts = new TaskCounters();
        counts.addRead(subtask.recordsRead(), subtask.bytesRead());
        counts.addMalformedInputs(subtask.malformedInputs());
        return counts.snapshot(new TaskTimes(0, 0, 0, subtask.times().cpuNanos(), 0, 0));
    }
}
