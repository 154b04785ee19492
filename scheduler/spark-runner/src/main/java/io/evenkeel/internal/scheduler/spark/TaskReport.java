package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.task.AccumulatorUpdates;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.RowCounts;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskSplit;
import io.evenkeel.stats.TaskMetrics;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A successful task's report to the driver, besides its output. Immutable by convention.
 *
 * @param inputVersion the {@link InputVersion} that it has read
 * @param status its map status; null for a result task
 * @param statistics its map output statistics; null for a result task
 * @param added its accumulator updates
 * @param cachedInputs the origins of the cached partitions that it has read
 */
record TaskReport(
        JobId job,
        TaskAttemptId attempt,
        long inputVersion,
        ExecutorId executor,
        @Nullable MapStatus status,
        @Nullable MapStatistics statistics,
        HashMap<AccumulatorId, EncodedRows> added,
        List<CachedOrigin> cachedInputs,
        TaskMetrics metrics,
        RowCounts rows,
        TaskSplit split)
        implements Serializable {

    /** Describes a task that has succeeded. */
    static TaskReport of(
            JobId job,
            TaskAttemptId attempt,
            long inputVersion,
            List<CachedOrigin> cachedInputs,
            TaskOutcome outcome,
            ExecutorServices services) {
        if (outcome instanceof TaskOutcome.Mapped mapped) {
            return new TaskReport(
                    job,
                    attempt,
                    inputVersion,
                    services.executor(),
                    mapped.status(),
                    mapped.statistics(),
                    AccumulatorUpdates.encode(mapped.added(), services.codecs()),
                    cachedInputs,
                    mapped.metrics(),
                    mapped.rows(),
                    mapped.split());
        }
        TaskOutcome.Answered answered = (TaskOutcome.Answered) outcome;
        return new TaskReport(
                job,
                attempt,
                inputVersion,
                services.executor(),
                null,
                null,
                AccumulatorUpdates.encode(answered.added(), services.codecs()),
                cachedInputs,
                answered.metrics(),
                answered.rows(),
                answered.split());
    }

    /** Returns the report serialised and compressed. */
    byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(JavaBytes.write(this));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static TaskReport fromBytes(byte[] bytes, ClassLoader loader) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            return (TaskReport) JavaBytes.read(in.readAllBytes(), loader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
