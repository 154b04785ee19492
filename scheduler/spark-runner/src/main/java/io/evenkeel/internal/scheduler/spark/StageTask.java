package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.task.AddedAmounts;
import io.evenkeel.internal.task.ExecutorServices;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.TaskDescription;
import io.evenkeel.internal.task.TaskOutcome;
import io.evenkeel.internal.task.TaskRun;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.function.Function2;
import org.apache.spark.util.TaskCompletionListener;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;

/**
 * What Spark runs for a stage: each call is one task of the engine's, from what Spark brings to what it takes on. Immutable by
 * convention.
 *
 * <p>What it is given are pairs of a number and bytes: first the split of its sources, if it has any, then frames of shuffles,
 * then those of persisted datasets.
 *
 * @param programs what tasks do; several where a stage unites so much that each task gets its part
 * @param programOf which of them a task gets, by its number
 * @param partitions which partition of the stage a task is, by its number; null if these are the same
 * @param slices what a task reads of shuffles, by its number; null for its partition as it was planned
 * @param reducers how many reducers each shuffle has that is read
 * @param keptIsReadOnce whether a task reads at most one persisted partition, once
 * @param keeps whether the rows are a persisted dataset, for Spark to keep
 */
@SuppressWarnings("ArrayRecordComponent") // sent once
record StageTask(
        SessionSide session,
        JobId job,
        StageId stage,
        byte[][] programs,
        int[] programOf,
        int @Nullable [] partitions,
        TaskReadSpec @Nullable [] slices,
        HashMap<ShuffleId, Integer> reducers,
        boolean keptIsReadOnce,
        boolean keeps,
        long stackBytes,
        TaskReports reports)
        implements Function2<Integer, Iterator<Tuple2<Integer, byte[]>>, Iterator<Tuple2<Integer, byte[]>>> {

    /** Instead of a reducer's number, what comes is the split of a task's sources. */
    static final int SPLIT = -1;

    /** Instead of a reducer's number, what comes are rows of a persisted dataset. */
    static final int KEPT = -2;

    /** How many bytes a task keeps in memory of what Spark brings, of each kind. */
    private static final long FRAMES_IN_MEMORY = 4 << 20;

    @Override
    public Iterator<Tuple2<Integer, byte[]>> call(Integer number, Iterator<Tuple2<Integer, byte[]>> frames)
            throws Exception {
        TaskContext spark = TaskContext.get();
        ExecutorSide side = ExecutorSide.open(session);
        ExecutorServices services = side.services();
        int partition = partitions == null ? number : partitions[number];
        TaskAttemptId attempt = new TaskAttemptId(
                stage,
                new StageAttempt(spark.stageAttemptNumber()),
                new PartitionIndex(partition),
                new AttemptNumber((int) (spark.taskAttemptId() & Integer.MAX_VALUE)));
        ReceivedShuffles shuffles =
                new ReceivedShuffles(services, attempt, store(services, attempt, "shuffles"), reducers);
        closeBehind(spark, shuffles);
        byte[] split = null;
        byte[] kept = null;
        while (kept == null && frames.hasNext()) {
            Tuple2<Integer, byte[]> frame = frames.next();
            switch (frame._1()) {
                case SPLIT -> split = frame._2().length == 0 ? null : frame._2();
                case KEPT -> kept = frame._2();
                default -> shuffles.add(frame._2());
            }
        }
        KeptInputs inputs = new KeptInputs(kept, frames, keptIsReadOnce, store(services, attempt, "kept"));
        closeBehind(spark, inputs);
        FrameStore output = store(services, attempt, "made");
        closeBehind(spark, output);
        side.begin(attempt, new RunningTask(spark, inputs, output, services.codecs()));
        try {
            byte[] ownSplit = split;
            TaskRun task = new TaskRun(
                    new TaskDescription(
                            job,
                            attempt,
                            programs[programOf[number]],
                            () -> ownSplit,
                            slices == null ? null : slices[number],
                            shuffles.statuses(),
                            stackBytes),
                    services.reading(shuffles));
            SparkMemory.take(spark, services.memory().executionBytes() / side.slots());
            return handOn(task.run(), attempt, services, output, spark);
        } finally {
            side.end(attempt);
        }
    }

    private static FrameStore store(ExecutorServices services, TaskAttemptId attempt, String what) {
        return new FrameStore(
                services.directories(), services.files(), what + "-" + attempt.fileToken(), FRAMES_IN_MEMORY);
    }

    private static void closeBehind(TaskContext spark, Closeable closeable) {
        TaskCompletionListener end = ended -> {
            try {
                closeable.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        spark.addTaskCompletionListener(end);
    }

    private Iterator<Tuple2<Integer, byte[]>> handOn(
            TaskOutcome outcome, TaskAttemptId attempt, ExecutorServices services, FrameStore output, TaskContext spark)
            throws IOException {
        if (outcome instanceof TaskOutcome.Mapped mapped) {
            WrittenFrames written = new WrittenFrames(mapped.status(), services);
            closeBehind(spark, written);
            report(new TaskReport(
                    job,
                    attempt,
                    services.executor(),
                    mapped.status(),
                    mapped.statistics(),
                    AddedAmounts.encode(mapped.added(), services.codecs()),
                    mapped.metrics(),
                    mapped.rows()));
            return written;
        } else if (outcome instanceof TaskOutcome.Answered answered) {
            report(new TaskReport(
                    job,
                    attempt,
                    services.executor(),
                    null,
                    null,
                    AddedAmounts.encode(answered.added(), services.codecs()),
                    answered.metrics(),
                    answered.rows()));
            return keeps
                    ? new Made(output)
                    : List.of(new Tuple2<>(attempt.partition().value(), JavaBytes.write(answered.answer())))
                            .iterator();
        }
        throw failure((TaskOutcome.Failed) outcome);
    }

    private void report(TaskReport report) {
        reports.add(JavaBytes.write(report));
    }

    private static TaskFailedException failure(TaskOutcome.Failed failed) {
        Throwable thrown = failed.thrown().thrown();
        ErrorCode code = thrown instanceof EngineException known ? known.code() : ErrorCode.JOB_FAILED;
        String message = thrown instanceof EngineException
                ? failed.thrown().message()
                : failed.thrown().text();
        return new TaskFailedException(
                code,
                message,
                failed.recordAtHand(),
                failed.thrown().printable().getStackTrace());
    }

    /** The rows of a dataset that Spark is to keep. */
    private static final class Made implements Iterator<Tuple2<Integer, byte[]>> {

        private final FrameStore frames;
        private int next;

        Made(FrameStore frames) {
            this.frames = frames;
        }

        @Override
        public boolean hasNext() {
            return next < frames.size();
        }

        @Override
        public Tuple2<Integer, byte[]> next() {
            try {
                return new Tuple2<>(KEPT, frames.get(next++));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
