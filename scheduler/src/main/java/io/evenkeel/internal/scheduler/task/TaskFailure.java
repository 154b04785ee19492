package io.evenkeel.internal.scheduler.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.error.ErrorKind;
import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Thrown;
import java.io.Serializable;

/** The reason why an attempt failed. Immutable. */
public sealed interface TaskFailure extends Serializable {

    /** Returns the message for users. */
    String message();

    /**
     * A map output could not be read. Does not count against the task: the map that wrote the output runs again.
     *
     * @param mapAttempt the attempt that had written the unreadable output
     * @param mapExecutor the executor that stored it
     */
    record FetchFailure(
            ShuffleId shuffle, MapIndex map, TaskAttemptId mapAttempt, ExecutorId mapExecutor, String message)
            implements TaskFailure {}

    /** The attempt ended because it was cancelled. Does not count against the task. */
    record Cancelled(String message) implements TaskFailure {}

    /**
     * The attempt was cancelled and is abandoned, though it still runs. Its later messages are ignored. Does not count
     * against the task.
     */
    record GivenUp(String message) implements TaskFailure {}

    /** The attempt was not allowed to publish. Does not count against the task. */
    record CommitDenied(String message) implements TaskFailure {}

    /**
     * The attempt failed.
     *
     * @param code what the job fails with if this is the last failure
     * @param retryable whether another attempt may succeed; if not, the job fails at once
     * @param stackTrace the failure as text, as it came from the executor
     */
    record Failed(ErrorCode code, boolean retryable, String message, String stackTrace) implements TaskFailure {

        /**
         * Returns whether the cause is outside the task and its rows, such as a disk or a database, so that a retry may
         * succeed.
         */
        boolean isMishap() {
            return (code.kind() == ErrorKind.LOST_DATA || code.kind() == ErrorKind.RESOURCE)
                    && code != ErrorCode.OUT_OF_MEMORY;
        }
    }

    /**
     * Translates what an attempt threw: a failure that the engine knows by its {@link ErrorCode}, anything else as a
     * failure of the user's code that is worth another try.
     */
    static TaskFailure of(Thrown thrown) {
        String message = thrown.message();
        if (thrown.thrown() instanceof FetchFailedException fetch) {
            return new FetchFailure(fetch.shuffle(), fetch.map(), fetch.mapAttempt(), fetch.executor(), message);
        }
        if (thrown.thrown() instanceof EngineException engine) {
            if (engine.code() == ErrorCode.TASK_CANCELLED) {
                return new Cancelled(message);
            }
            if (engine.code() == ErrorCode.COMMIT_DENIED) {
                return new CommitDenied(message);
            }
            return new Failed(engine.code(), engine.kind() != ErrorKind.USER, message, thrown.stackTrace());
        }
        return new Failed(ErrorCode.JOB_FAILED, true, thrown.text(), thrown.stackTrace());
    }
}
