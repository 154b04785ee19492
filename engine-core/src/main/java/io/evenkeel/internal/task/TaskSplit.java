package io.evenkeel.internal.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.stats.TaskMetrics;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How an attempt was split while it ran. The attempt's own metrics leave out its subtasks, but its accumulator updates
 * include theirs, so that the driver accepts or discards all of them at once. Immutable.
 *
 * @param reason why the attempt was a straggler
 */
public record TaskSplit(String reason, List<Subtask> subtasks) implements Serializable {

    /** An attempt that was not split. */
    public static final TaskSplit NONE = new TaskSplit("", List.of());

    /** Copies the list. */
    public TaskSplit {
        subtasks = List.copyOf(subtasks);
    }

    /**
     * The work on one slice of the attempt's rows, or on several if there were very many.
     *
     * @param executor where it ran
     * @param added its updates of long accumulators, for listeners
     */
    public record Subtask(ExecutorId executor, TaskMetrics metrics, RowCounts rows, Map<AccumulatorId, Long> added)
            implements Serializable {

        /** Copies the map. */
        public Subtask {
            added = Map.copyOf(added);
        }

        Subtask plus(Subtask other) {
            Map<AccumulatorId, Long> sums = new HashMap<>(added);
            other.added.forEach((id, amount) -> sums.merge(id, amount, Long::sum));
            RowCounts both = new RowCounts(
                    rows.vectorized() + other.rows.vectorized(), rows.rowWise() + other.rows.rowWise(), 0);
            return new Subtask(executor, metrics.plus(other.metrics), both, sums);
        }
    }

    /** Returns the accumulator updates of an attempt without those that its subtasks report. */
    public Map<AccumulatorId, Object> ownShareOf(Map<AccumulatorId, Object> added) {
        if (subtasks.isEmpty()) {
            return added;
        }
        Map<AccumulatorId, Object> own = new HashMap<>(added);
        for (Subtask subtask : subtasks) {
            subtask.added().forEach((id, amount) -> own.computeIfPresent(id, (same, sum) -> (Long) sum - amount));
        }
        return own;
    }
}
