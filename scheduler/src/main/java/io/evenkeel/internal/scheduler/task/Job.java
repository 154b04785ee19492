package io.evenkeel.internal.scheduler.task;

import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.JobId;
import io.evenkeel.id.TaskAttemptId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An unfinished job: the stages that it references, its result stage last. Confined to the scheduler's thread. */
record Job(JobId id, List<StageState> stages, ResultStageState result) {

    /**
     * A job that has failed, while tasks that ran for it have not ended yet.
     *
     * @param job the job
     * @param failure the failure to report once they have ended
     * @param stillRunning these tasks; mutable
     * @param givenUp the messages for abandoned tasks; mutable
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

        /** Also waits for the attempts of a stopped stage, if this job references that stage. */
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
