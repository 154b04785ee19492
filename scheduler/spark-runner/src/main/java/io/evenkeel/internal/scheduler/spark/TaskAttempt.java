package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskPayload;
import io.evenkeel.internal.task.TaskRun;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.spark.TaskContext;
import org.apache.spark.util.TaskCompletionListener;
import org.apache.spark.util.TaskFailureListener;

/**
 * One engine task inside a task of Spark. It is stopped and cleaned up when Spark's task ends, at the latest. Confined to
 * Spark's task thread, except for the shuffle readers that the engine's thread opens.
 */
final class TaskAttempt {

    /** The part of a task's memory that each shuffle reader and the writer may take for buffers. */
    private static final int BUFFER_FRACTION = 8;

    private static final long CACHED_BYTES_IN_MEMORY = 4 << 20;

    /** The permission of an attempt that has succeeded never expires, even if Spark ignores its result and loses its block. */
    private static final int MAX_DENIED_CHECKPOINTS = 10;

    private final StageTask stage;
    private final TaskContext spark;
    private final ExecutorSide side;
    private final TaskAttemptId id;
    private final TaskThread thread;
    private final SparkMemory memory;
    private final FrameStore cachedInput;
    private final FrameStore rowsToCache;
    private List<CachedOrigin> origins = List.of();

    private TaskAttempt(StageTask stage, PartitionIndex task, TaskContext spark) {
        this.stage = stage;
        this.spark = spark;
        this.side = ExecutorSide.open(stage.session());
        this.id = new TaskAttemptId(
                stage.stage(), new StageAttempt(spark.stageAttemptNumber()), task, new AttemptNumber((int)
                        (spark.taskAttemptId() & Integer.MAX_VALUE)));
        this.thread = new TaskThread(spark);
        this.memory = new SparkMemory(spark, side.taskBytes(), side.slots());
        this.cachedInput = side.newStore(CACHED_BYTES_IN_MEMORY);
        this.rowsToCache = side.newStore(CACHED_BYTES_IN_MEMORY);
    }

    static TaskAttempt start(
            StageTask stage, StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext spark)
            throws IOException {
        TaskAttempt attempt = new TaskAttempt(stage, partition.task(), spark);
        // Failure listeners run before the completion listeners with which Spark releases what the task is reading.
        TaskFailureListener onFailure = (task, failure) -> attempt.stop();
        TaskCompletionListener onCompletion = task -> attempt.close();
        spark.addTaskFailureListener(onFailure);
        spark.addTaskCompletionListener(onCompletion);
        attempt.run(
                partition, new CachedInputs(partition.cached(), cached, stage.readsCachedOnce(), attempt.cachedInput));
        return attempt;
    }

    private void run(StagePartition partition, CachedInputs cached) {
        origins = cached.origins();
        ExecutorServices services = side.services();
        Map<ShuffleId, List<MapStatus>> statuses = new HashMap<>();
        stage.shuffles()
                .forEach((shuffle, input) ->
                        statuses.put(shuffle, List.of(input.asOneMap(shuffle, id, services.executor()))));
        TaskDescription description = new TaskDescription(
                stage.job(),
                id,
                TaskPayload.ofBytes(stage.programs()[partition.program()]),
                TaskPayload.ofSplit(partition.split()),
                partition.slice(),
                statuses,
                0);
        ShuffleWriterSelector writer =
                new FrameWriterFactory(bufferBytes(), thread::emit).selector(services.shuffleSettings());
        memory.reserve();
        side.begin(id, new RunningTask(partition, spark, cached, rowsToCache, services.codecs(), memory));
        thread.start(new TaskRun(description, services.withShuffles(this::openReader, writer)), stage.stackBytes());
    }

    private long bufferBytes() {
        return side.taskBytes() / BUFFER_FRACTION;
    }

    private ChunkReader openReader(
            ShuffleId shuffle,
            ShufflePartitionSpec share,
            List<MapStatus> statuses,
            TaskCounters counters,
            TaskMemory taskMemory) {
        ShuffleInput input = Objects.requireNonNull(stage.shuffles().get(shuffle), shuffle::toString);
        return new FrameReader(
                new SparkBlocks(spark, input.handle()),
                input,
                share,
                statuses.get(0),
                new FrameReader.Resources(taskMemory, bufferBytes(), side::newStore, counters));
    }

    /** Waits for the next frames of a map task; returns an empty list after the last. */
    List<Frame> nextFrames() {
        return thread.take();
    }

    /**
     * Works like {@link #finish}, and returns the block that Spark is to cache: a header, then the frames of the rows.
     *
     * @param isCheckpoint whether only one attempt may store it; Spark would keep the different rows of all that finish
     */
    Iterator<byte[]> finishBlock(boolean isCheckpoint) throws IOException {
        TaskOutcome outcome = awaitSuccess();
        if (isCheckpoint && !CommitPermission.request(spark) && spark.attemptNumber() < MAX_DENIED_CHECKPOINTS) {
            throw CommitPermission.denied(spark, "another attempt stores the partition that " + id + " has computed");
        }
        byte[] header = CachedOrigin.header(report(outcome), isCheckpoint);
        Iterator<byte[]> frames = rowsToCache.drain();
        return new Iterator<>() {
            private boolean isAtHeader = true;

            @Override
            public boolean hasNext() {
                return isAtHeader || frames.hasNext();
            }

            @Override
            public byte[] next() {
                byte[] next = isAtHeader ? header : frames.next();
                isAtHeader = false;
                return next;
            }
        };
    }

    /** Waits for the end of the task, which must have no frames left, and reports it to the driver or throws its failure. */
    TaskOutcome finish() {
        TaskOutcome outcome = awaitSuccess();
        report(outcome);
        return outcome;
    }

    private TaskReport report(TaskOutcome outcome) {
        TaskReport report =
                TaskReport.of(stage.job(), id, stage.inputVersion().value(), origins, outcome, side.services());
        stage.reports().add(report.toBytes());
        return report;
    }

    private TaskOutcome awaitSuccess() {
        if (!thread.take().isEmpty()) {
            throw new IllegalStateException(id + " has frames that Spark did not take");
        }
        TaskOutcome outcome = thread.outcome();
        stop();
        if (spark.fetchFailed().isDefined()) { // even if a function has caught it
            throw Undeclared.thrown(spark.fetchFailed().get());
        }
        if (outcome instanceof TaskOutcome.Failed failed) {
            throw failure(failed);
        }
        return outcome;
    }

    private RuntimeException failure(TaskOutcome.Failed failed) {
        Throwable thrown = failed.thrown().thrown();
        ErrorCode code = thrown instanceof EngineException known ? known.code() : ErrorCode.JOB_FAILED;
        String message = thrown instanceof EngineException
                ? failed.thrown().message()
                : failed.thrown().text();
        if (code == ErrorCode.COMMIT_DENIED) {
            return CommitPermission.denied(spark, message);
        }
        return new TaskFailedException(
                code,
                message,
                failed.recordAtHand(),
                failed.thrown().printable().getStackTrace());
    }

    private void stop() {
        thread.stop();
        side.end(id);
        memory.release();
    }

    private void close() {
        stop();
        try (cachedInput;
                rowsToCache) {
            // closes both
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
