package io.evenkeel.event;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.ShuffleId;

/** The reason why a task attempt produced no result. Immutable. */
public sealed interface TaskProblem {

    /** Returns a human-readable description. */
    String message();

    /**
     * The task threw an exception.
     *
     * @param className the class of the exception
     * @param stackTrace the stack trace as the JVM prints it; may be empty
     */
    record Failed(String className, String message, String stackTrace) implements TaskProblem {}

    /** A map output could not be read. */
    record FetchFailed(ShuffleId shuffle, MapIndex map, ExecutorId from, String message) implements TaskProblem {}

    /** The task was cancelled. */
    record Cancelled(String message) implements TaskProblem {}

    /** The task was denied permission to commit its output. */
    record CommitDenied(String message) implements TaskProblem {}

    /** The task's executor was lost while it ran. */
    record ExecutorLost(String message) implements TaskProblem {}
}
