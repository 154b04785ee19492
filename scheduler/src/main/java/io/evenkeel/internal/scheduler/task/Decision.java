package io.evenkeel.internal.scheduler.task;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.plan.adapt.ReadPlan;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An action that the scheduler requests, to be carried out in the order given: the decisions for one executor must
 * reach it in this order. Immutable.
 */
public sealed interface Decision {

    /**
     * Starts an attempt. It must be answered by the attempt's end or by the loss of the executor.
     *
     * @param job a job that needs the task; the task is not cancelled with it while another job needs it too
     * @param speculative whether it is a copy of an attempt that runs unusually long
     * @param slice the data to read, if that is not the planned partition with the task's index
     * @param inputs for every input of the stage all its map outputs in map order; unmodifiable, and the same object
     *     for attempts that see the same outputs
     */
    record LaunchTask(
            JobId job,
            TaskAttemptId attempt,
            ExecutorId executor,
            boolean speculative,
            Optional<TaskReadSpec> slice,
            Map<ShuffleId, List<MapStatus>> inputs)
            implements Decision {}

    /** Cancels an attempt; it still reports its end, which may be a success. */
    record CancelTask(TaskAttemptId attempt, ExecutorId executor, String reason) implements Decision {}

    /** The answer to {@link SchedulerEvent.CommitRequested}; a denied attempt must publish nothing. */
    record AnswerCommit(TaskAttemptId attempt, ExecutorId executor, boolean granted, String reason)
            implements Decision {}

    /** The result of this attempt is the one that counts: emitted exactly once per partition of a job that succeeds. */
    record AcceptResult(JobId job, PartitionIndex partition, TaskAttemptId attempt) implements Decision {}

    /**
     * This attempt has read one split of rows that have no deterministic order. Its result and its accumulator updates are
     * kept, but count only when all splits have succeeded. A later attempt of the same task replaces them.
     */
    record HoldAttempt(TaskAttemptId attempt) implements Decision {}

    /** The accumulator updates of a {@linkplain HoldAttempt held} map attempt count now. */
    record AcceptUpdates(JobId job, TaskAttemptId attempt) implements Decision {}

    /**
     * This output is the one that readers see from now on.
     *
     * @param isNewVersion whether its rows may go to other reducers than those of an earlier output of the same map
     */
    record AcceptMapOutput(MapStatus output, boolean isNewVersion) implements Decision {}

    /** This output must no longer be read: its files can be deleted. May be emitted more than once. */
    record DropMapOutput(MapStatus output) implements Decision {}

    /**
     * Notice: it was decided how the tasks of a stage read the shuffles before it; emitted for each stage that reads
     * them this way.
     */
    record ReadDecided(StageId stage, ReadSite site, ReadPlan plan) implements Decision {}

    /** Notice: an executor is temporarily excluded after this many task failures. */
    record ExecutorExcluded(ExecutorId executor, int failures) implements Decision {}

    /** Notice: a stage attempt begins with this many tasks. */
    record StageStarted(JobId job, StageId stage, StageAttempt attempt, int tasks) implements Decision {}

    /** Notice: an attempt of a stage has ended; attempts of its tasks may still run. */
    record StageEnded(StageId stage, StageAttempt attempt, StageOutcome outcome, String reason) implements Decision {}

    /** Notice: a job does not need to run this stage, since its output, or data derived from it, already exists. */
    record StageSkipped(JobId job, StageId stage) implements Decision {}

    /** Every partition of the job has been accepted. Emitted once; the job is forgotten. */
    record JobSucceeded(JobId job) implements Decision {}

    /**
     * The job has failed or was cancelled. Emitted once, when none of its tasks runs any more but those that an
     * unfinished job needs too; the job is forgotten.
     *
     * @param cause the attempt whose failure failed the job, if there is one
     */
    record JobFailed(JobId job, ErrorCode code, String message, Optional<TaskAttemptId> cause) implements Decision {}
}
