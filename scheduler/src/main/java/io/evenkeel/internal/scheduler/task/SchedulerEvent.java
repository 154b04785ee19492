package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.scheduler.dag.StageGraph;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.Optional;
import java.util.Set;

/**
 * Something that happened outside the scheduler. Events may arrive late, twice and in any order, with two limits: every
 * attempt that was launched is followed by {@link TaskSucceeded}, {@link TaskFailed} or the {@link ExecutorLost} of its
 * executor, and {@link JobSubmitted} comes once per job. Immutable.
 */
public sealed interface SchedulerEvent {

    /**
     * Submits a job.
     *
     * @param pool the scheduler pool whose slots it shares
     */
    record JobSubmitted(StageGraph graph, String pool) implements SchedulerEvent {

        /** Creates the event for the default pool. */
        public JobSubmitted(StageGraph graph) {
            this(graph, PoolSettings.DEFAULT_POOL);
        }
    }

    /** A job is no longer wanted; of no effect when it has ended. */
    record JobCancelled(JobId job, String reason) implements SchedulerEvent {}

    /** An executor can take tasks; of no effect when it is known or was lost. */
    record ExecutorAdded(ExecutorId executor, int slots) implements SchedulerEvent {

        /** Rejects an executor without slots. */
        public ExecutorAdded {
            if (slots < 1) {
                throw new IllegalArgumentException(executor + " has " + slots + " slots");
            }
        }
    }

    /**
     * An executor is gone for good, with its tasks and the map outputs that it stored. Its later messages are ignored,
     * and its id is never used again.
     */
    record ExecutorLost(ExecutorId executor, String reason) implements SchedulerEvent {}

    /**
     * An attempt did its work; an attempt of a map stage carries its output, one of a result stage nothing.
     *
     * @param counted the statistics of its output, if known
     */
    record TaskSucceeded(
            TaskAttemptId attempt, ExecutorId executor, Optional<MapStatus> output, Optional<MapStatistics> counted)
            implements SchedulerEvent {

        /** A success of which only the status is known. */
        public TaskSucceeded(TaskAttemptId attempt, ExecutorId executor, Optional<MapStatus> output) {
            this(attempt, executor, output, Optional.empty());
        }
    }

    /** An attempt ended without result, and runs no more. */
    record TaskFailed(TaskAttemptId attempt, ExecutorId executor, TaskFailure failure) implements SchedulerEvent {}

    /**
     * The complete set of blocked attempts; their slots are lent to jobs that have no running task.
     *
     * @param nowMillis any clock that does not go backwards
     */
    record TasksWait(Set<TaskAttemptId> attempts, long nowMillis) implements SchedulerEvent {

        /** Copies the attempts. */
        public TasksWait {
            attempts = Set.copyOf(attempts);
        }
    }

    /** An attempt of a result stage asks whether it may publish its output; answered by {@link Decision.AnswerCommit}. */
    record CommitRequested(TaskAttemptId attempt, ExecutorId executor) implements SchedulerEvent {}

    /**
     * Time has passed; needed for speculation, executor exclusion and the locality wait.
     *
     * @param nowMillis any clock that does not go backwards
     */
    record Tick(long nowMillis) implements SchedulerEvent {}

    /**
     * No later job references this shuffle: its outputs are dropped, at once or when the last job that needs it has
     * ended.
     */
    record ShuffleReleased(ShuffleId shuffle) implements SchedulerEvent {}
}
