package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.TaskOutcome;
import java.io.IOException;
import java.io.Serializable;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import org.apache.spark.TaskContext;
import scala.Tuple2;

/**
 * The state that all tasks of a stage share, and the kinds of output that they return to Spark. Immutable by
 * convention.
 *
 * @param programs the serialised programs; several if the stage is so large a union that each task gets only its part
 * @param shuffles the shuffles that tasks read
 * @param inputVersion the version of these shuffles
 * @param readsCachedOnce whether a task reads each cached partition at most once
 * @param stackBytes the stack size that tasks need; 0 for the default
 */
@SuppressWarnings("ArrayRecordComponent") // sent once
record StageTask(
        SessionSide session,
        JobId job,
        StageId stage,
        byte[][] programs,
        HashMap<ShuffleId, ShuffleInput> shuffles,
        InputVersion inputVersion,
        boolean readsCachedOnce,
        long stackBytes,
        TaskReports reports)
        implements Serializable {

    /** Returns the frames of a map task, keyed by reducer, while the task produces them. */
    Iterator<Tuple2<Integer, Frame>> frames(
            StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext spark) throws IOException {
        TaskAttempt attempt = TaskAttempt.start(this, partition, cached, spark);
        return new Iterator<>() {
            private Iterator<Frame> batch = Collections.emptyIterator();
            private boolean hasEnded;

            @Override
            public boolean hasNext() {
                if (!batch.hasNext() && !hasEnded) {
                    batch = attempt.nextFrames().iterator();
                    hasEnded = !batch.hasNext();
                    if (hasEnded) {
                        attempt.finish();
                    }
                }
                return batch.hasNext();
            }

            @Override
            public Tuple2<Integer, Frame> next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                Frame frame = batch.next();
                return new Tuple2<>(frame.reducer(), frame);
            }
        };
    }

    /** Runs a result task and returns its serialised result as the only element. */
    Iterator<byte[]> result(StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext spark)
            throws IOException {
        TaskOutcome outcome = TaskAttempt.start(this, partition, cached, spark).finish();
        return List.of(JavaBytes.write(((TaskOutcome.Answered) outcome).answer()))
                .iterator();
    }

    /** Computes a partition of a cached dataset completely, which frees its memory, and returns the encoded rows. */
    Iterator<byte[]> rowsToCache(StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext spark)
            throws IOException {
        return TaskAttempt.start(this, partition, cached, spark).finishBlock(false);
    }

    /** Works like {@link #rowsToCache} for a local checkpoint. */
    Iterator<byte[]> rowsToCheckpoint(
            StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext spark) throws IOException {
        return TaskAttempt.start(this, partition, cached, spark).finishBlock(true);
    }
}
