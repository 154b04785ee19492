package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.stats.TaskMetrics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How an attempt ended. Immutable. */
public sealed interface TaskOutcome {

    TaskMetrics metrics();

    RowCounts rows();

    /** Returns how the attempt was split while it ran. */
    TaskSplit split();

    /**
     * A map task committed this output.
     *
     * @param statistics what it counted, for the driver
     * @param added what the attempt added to accumulators, by their id
     */
    record Mapped(
            MapStatus status,
            MapStatistics statistics,
            Map<AccumulatorId, Object> added,
            TaskMetrics metrics,
            RowCounts rows,
            TaskSplit split)
            implements TaskOutcome {

        /** Copies what was added. */
        public Mapped {
            added = Map.copyOf(added);
        }
    }

    /**
     * A result task returned this result.
     *
     * @param added what the attempt added to accumulators, by their id
     */
    record Answered(
            EncodedRows answer, Map<AccumulatorId, Object> added, TaskMetrics metrics, RowCounts rows, TaskSplit split)
            implements TaskOutcome {

        /** Copies what was added. */
        public Answered {
            added = Map.copyOf(added);
        }
    }

    /**
     * The attempt failed or was cancelled.
     *
     * @param thrown the cause, with all its details captured while the attempt was still running
     * @param recordAtHand the last row from a source or a shuffle before the failure, as a string; null if none
     */
    record Failed(Thrown thrown, @Nullable String recordAtHand, TaskMetrics metrics) implements TaskOutcome {

        /** Captures all details of the throwable: its methods are user code, and must run within the attempt. */
        public Failed(Throwable thrown, @Nullable String recordAtHand, TaskMetrics metrics) {
            this(Thrown.of(thrown), recordAtHand, metrics);
        }

        @Override
        public RowCounts rows() {
            return RowCounts.NONE;
        }

        @Override
        public TaskSplit split() {
            return TaskSplit.NONE;
        }
    }
}
