package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/** A task failure that travels through Spark as text, because the driver may lack the exception's classes. */
final class TaskFailedException extends RuntimeException {

    private final ErrorCode code;
    private final @Nullable String recordAtHand;

    TaskFailedException(ErrorCode code, String message, @Nullable String recordAtHand, StackTraceElement[] stackTrace) {
        super(message);
        this.code = code;
        this.recordAtHand = recordAtHand;
        setStackTrace(stackTrace);
    }

    ErrorCode code() {
        return code;
    }

    /** Returns the row at which the task failed, as a string; null if there is none. */
    @Nullable
    String recordAtHand() {
        return recordAtHand;
    }
}
