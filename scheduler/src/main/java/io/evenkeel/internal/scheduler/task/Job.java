package io.evenkeel.internal.scheduler.task;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.JobId;
import io.evenkeel.id.TaskAttemptId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A job that wants its result: the stages that it names, its result stage last. Confined to the scheduler's thread. */
record Job(JobId id, List<StageState> stages, ResultStageState result) {

    /**
     * A job that has failed, while tasks that ran for it have not ended yet.
     *
     * @param job the job
     * @param failure what to report when they have
     * @param stillRunning these tasks; changes
     * @param givenUp the messages on those that did not end; changes
     */
    record Ending(Job job, Decision.JobFailed failure, Set<TaskAttemptId> stillRunning, List<String> givenUp) {

        Ending(Job job, Decision.JobFailed failure, Set<TaskAttemptId> stillRunning) {
            this(job, failure, stillRunning, new ArrayList<>());
        }

        /** Returns the failure, and the first task that did not end. */
        Decision.JobFailed report() {
            if (givenUp.isEmpty()) {
                return failure;
            }
            String others = givenUp.size() == 1 ? "" : " (and " + (givenUp.size() - 1) + " more tasks)";
            String message = failure.message() + "; " + givenUp.get(0) + others;
            return new Decision.JobFailed(failure.job(), failure.code(), message, failure.cause());
        }

        /** A stage that this job had named too is stopped: the job ends when these have ended too. */
        void waitFor(StageState stage, List<RunningAttempt> attempts) {
            if (job.stages().contains(stage)) {
                attempts.forEach(run -> stillRunning.add(run.id()));
            }
        }
    }

    Decision.JobFailed failure(ErrorCode code, String message, Optional<TaskAttemptId> cause) {
        return new Decision.JobFailed(id, code, message, cause);
    }
}
