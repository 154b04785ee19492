package io.evenkeel.error;

/** The category of an error, which determines whether a task is retried. */
public enum ErrorKind {
    /** The application, its input or its settings are wrong. A retry would fail too, so the job fails immediately. */
    USER,
    /**
     * Memory, disk or another resource is exhausted. The task may be retried; see {@code evenkeel.task.maxFailures}.
     */
    RESOURCE,
    /** Stored data is missing or corrupt. The tasks that produced it run again. */
    LOST_DATA,
    /** A bug in the engine. */
    INTERNAL
}
