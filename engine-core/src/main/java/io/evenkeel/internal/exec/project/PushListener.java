package io.evenkeel.internal.exec.project;

/** Follows the rows of a batch that are passed on one at a time, and can pause them. Confined to the task's thread. */
@FunctionalInterface
public interface PushListener {
    /** Never pauses. */
    PushListener NONE = (rows, wantsMore) -> wantsMore;

    /** Counts some rows, and returns whether more may follow. None may unless their sink wants more. */
    boolean pushed(int rows, boolean wantsMore);

    /** Counts some rows that were passed on in columns, ahead of the rest of their batch. Returns whether more may follow. */
    default boolean passedInColumns(int rows) {
        return true;
    }

    /** Returns the largest number of rows for the next call of {@link #pushed}, at least 1. */
    default int rowsAtATime() {
        return Integer.MAX_VALUE;
    }
}
