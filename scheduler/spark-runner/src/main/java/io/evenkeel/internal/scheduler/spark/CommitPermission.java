package io.evenkeel.internal.scheduler.spark;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.executor.CommitDeniedException;

/** Asks Spark's driver, which lets one attempt of a partition commit. Thread-safe: a synchronized set. */
final class CommitPermission {

    /** Spark denies a second request even to the attempt that has the permission. */
    private static final Set<TaskContext> GRANTED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private CommitPermission() {}

    static boolean request(TaskContext task) {
        if (GRANTED.contains(task)) {
            return true;
        }
        boolean isGranted = SparkEnv.get()
                .outputCommitCoordinator()
                .canCommit(task.stageId(), task.stageAttemptNumber(), task.partitionId(), task.attemptNumber());
        if (isGranted) {
            GRANTED.add(task);
        }
        return isGranted;
    }

    /** Ends an attempt with a failure that Spark does not count against {@code spark.task.maxFailures}. */
    static RuntimeException denied(TaskContext task, String message) {
        return Undeclared.thrown(
                new CommitDeniedException(message, task.stageId(), task.partitionId(), task.attemptNumber()));
    }
}
