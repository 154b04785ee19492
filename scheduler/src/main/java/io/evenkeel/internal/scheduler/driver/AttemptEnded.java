package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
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
        @Nullable FailedAttempt failure) {}
