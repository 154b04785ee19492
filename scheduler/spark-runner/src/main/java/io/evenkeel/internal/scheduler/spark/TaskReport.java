package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.stats.TaskMetrics;
import java.io.Serializable;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/**
 * What a task that succeeded has to tell the driver, beside what it made. Immutable by convention.
 *
 * @param status of what it wrote for a shuffle; null if it answered
 * @param statistics what it counted of that; null if it answered
 * @param added what it added to accumulators
 */
record TaskReport(
        JobId job,
        TaskAttemptId attempt,
        ExecutorId executor,
        @Nullable MapStatus status,
        @Nullable MapStatistics statistics,
        HashMap<AccumulatorId, EncodedRows> added,
        TaskMetrics metrics,
        RowCounts rows)
        implements Serializable {}
