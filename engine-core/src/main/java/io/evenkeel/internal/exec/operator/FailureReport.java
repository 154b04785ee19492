package io.evenkeel.internal.exec.operator;

import io.evenkeel.operator.TaskContext;

/** A task context to which an operator that buffers rows reports the one that has failed. Confined to the task's thread. */
@FunctionalInterface
public interface FailureReport {
    /** Makes the message of the exception that follows show this row instead of the task's current input row. */
    void failedAt(Object row);

    /** Returns the report of a task, or one that ignores the row. */
    static FailureReport of(TaskContext task) {
        return task instanceof FailureReport report ? report : row -> {};
    }
}
