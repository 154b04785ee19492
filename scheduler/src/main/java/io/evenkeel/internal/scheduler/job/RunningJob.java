package io.evenkeel.internal.scheduler.job;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.stats.Accumulator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The messages from the loop to the thread that waits for a job: answers of partitions as they are accepted, and the
 * end.
 *
 * <p>Thread-safe: a queue, filled by the loop.
 */
public final class RunningJob {

    /** A message about a job. */
    public sealed interface News {}

    public record Answer(PartitionIndex partition, EncodedRows rows) implements News {}

    /** An answer that was dropped because it would exceed the maximum result size. */
    public record TooLarge(long bytes) implements News {}

    /** Accumulators that wait for the program's own functions to merge what was added. */
    public record Counted(List<Accumulator> accumulators) implements News {}

    public record Succeeded() implements News {}

    public record Failed(EngineException failure) implements News {}

    private final JobId id;
    private final StageId resultStage;
    private final String description;
    private final long startNanos;
    private final long maxResultBytes;
    private final BlockingQueue<News> news = new LinkedBlockingQueue<>();

    /** Bytes of all answers so far. Confined to the loop. */
    private long resultBytes;

    /** Confined to the loop. */
    private final Map<PartitionIndex, EncodedRows> held = new HashMap<>();

    /** @param maxResultBytes how many bytes all answers may have; 0 for no limit */
    private RunningJob(JobId id, StageId resultStage, String description, long startNanos, long maxResultBytes) {
        this.id = id;
        this.resultStage = resultStage;
        this.description = description;
        this.startNanos = startNanos;
        this.maxResultBytes = maxResultBytes;
    }

    /** Returns a job that begins now. */
    public static RunningJob of(PlannedJob planned, CallSite callSite, Configuration configuration) {
        return new RunningJob(
                planned.graph().job(),
                planned.graph().result().id(),
                callSite.toString(),
                System.nanoTime(),
                configuration.get(SchedulingSettings.MAX_RESULT_SIZE).bytes());
    }

    public JobId id() {
        return id;
    }

    public StageId resultStage() {
        return resultStage;
    }

    /** Returns the action and its call site. */
    public String description() {
        return description;
    }

    public long maxResultBytes() {
        return maxResultBytes;
    }

    public long startNanos() {
        return startNanos;
    }

    /** Delivers an accepted result, unless it exceeds the limit. Accumulator updates do not count. */
    public void answer(PartitionIndex partition, EncodedRows rows) {
        if (fits(rows)) {
            tell(new Answer(partition, rows));
        }
    }

    /** Holds a result that may still be rolled back, in place of an earlier one. It counts towards the limit. */
    public void hold(PartitionIndex partition, EncodedRows rows) {
        EncodedRows replaced = held.remove(partition);
        resultBytes -= replaced == null ? 0 : replaced.bytes().length;
        if (fits(rows)) {
            held.put(partition, rows);
        }
    }

    /** Delivers the result that is held for a partition. */
    public void answerHeld(PartitionIndex partition) {
        EncodedRows rows = held.remove(partition);
        if (rows != null) {
            tell(new Answer(partition, rows));
        }
    }

    private boolean fits(EncodedRows rows) {
        resultBytes += rows.bytes().length;
        boolean fits = maxResultBytes == 0 || resultBytes <= maxResultBytes;
        if (!fits) {
            tell(new TooLarge(resultBytes));
        }
        return fits;
    }

    public void tell(News item) {
        news.add(item);
    }

    /** Waits up to this long for the next item; returns null if there is none. */
    @Nullable
    public News next(long millis) throws InterruptedException {
        return news.poll(millis, TimeUnit.MILLISECONDS);
    }
}
