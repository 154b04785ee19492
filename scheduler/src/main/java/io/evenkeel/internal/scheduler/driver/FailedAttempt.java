package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.TaskProblem;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.scheduler.task.TaskFailure;
import io.evenkeel.internal.task.TaskOutcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The failure of an attempt, for the driver's loop: its accessors run no code of the program. Created on the thread
 * that ran the attempt. Immutable.
 *
 * @param failure the failure for the scheduler
 * @param className the exception's class
 * @param cause the exception that the program gets if this ends its job
 * @param recordAtHand the row that the attempt failed at, as text; null if there is none
 */
public record FailedAttempt(
        TaskFailure failure,
        String className,
        Throwable cause,
        @Nullable String recordAtHand) {

    /** Returns the failure in an attempt's outcome. */
    public static FailedAttempt of(TaskOutcome.Failed outcome) {
        Thrown thrown = outcome.thrown();
        return new FailedAttempt(
                TaskFailure.of(thrown),
                thrown.thrown().getClass().getName(),
                thrown.printable(),
                outcome.recordAtHand());
    }

    /** Returns the failure of a cancelled attempt that does not end. */
    public static FailedAttempt givenUp(TaskAttemptId attempt, String function, Duration patience) {
        String message = attempt + " was cancelled and still ran " + patience.toMillis() / 1000.0
                + " s later, in " + function
                + ". It was abandoned, and its further output is discarded. A function that may"
                + " take long should end when its thread is interrupted ("
                + SchedulingSettings.CANCEL_TIMEOUT.key() + ")";
        EngineException cause = new EngineException(ErrorCode.TASK_CANCELLED, message);
        return new FailedAttempt(
                new TaskFailure.GivenUp(message), cause.getClass().getName(), cause, null);
    }

    /** Returns its stack trace and input row for the event log, under a message. */
    EventDetail detail(String message) {
        String stackTrace = failure instanceof TaskFailure.Failed failed ? failed.stackTrace() : "";
        return new EventDetail.Failure(message, stackTrace, recordAtHand);
    }

    /** Returns the failure for listeners. */
    TaskProblem problem() {
        if (failure instanceof TaskFailure.FetchFailure fetch) {
            return new TaskProblem.FetchFailed(fetch.shuffle(), fetch.map(), fetch.mapExecutor(), fetch.message());
        } else if (failure instanceof TaskFailure.Cancelled || failure instanceof TaskFailure.GivenUp) {
            return new TaskProblem.Cancelled(failure.message());
        } else if (failure instanceof TaskFailure.CommitDenied) {
            return new TaskProblem.CommitDenied(failure.message());
        }
        return new TaskProblem.Failed(className, failure.message(), ((TaskFailure.Failed) failure).stackTrace());
    }
}
