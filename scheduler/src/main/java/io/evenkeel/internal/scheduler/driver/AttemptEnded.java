package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.task.TaskOutcome;
import org.jspecify.annotations.Nullable;

/**
 * An attempt has ended. Immutable.
 *
 * @param failure its failure; null if it succeeded
 */
public record AttemptEnded(
        TaskAttemptId attempt,
        ExecutorId executor,
        TaskOutcome outcome,
        @Nullable FailedAttempt failure) {

    /** Returns the failure to report in place of an outcome that could not be sent to the driver, or read there. */
    public static EngineException undeliverable(TaskAttemptId attempt, Throwable problem) {
        String message = "the result of " + attempt + " did not reach the driver: " + Thrown.textOf(problem);
        if (problem instanceof OutOfMemoryError) {
            return new EngineException(
                    ErrorCode.OUT_OF_MEMORY,
                    message + ". Return fewer rows or smaller accumulator values, or raise --driver-memory and"
                            + " --executor-memory.",
                    problem);
        }
        return new EngineException(
                problem instanceof EngineException known ? known.code() : ErrorCode.JOB_FAILED, message, problem);
    }
}
