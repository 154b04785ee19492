package io.evenkeel.internal.task;

import io.evenkeel.config.ByteSize;

/**
 * How many executors there are in a JVM, and how large each is. Immutable.
 *
 * @param executors at least 1
 * @param slots how many tasks each runs at a time, at least 1
 * @param heap the part of the heap that each may use
 */
public record ExecutorSize(int executors, int slots, ByteSize heap) {

    /** Rejects executors without slots. */
    public ExecutorSize {
        if (executors < 1 || slots < 1) {
            throw new IllegalArgumentException(
                    "needs at least one executor with one slot: " + executors + " × " + slots);
        }
    }

    /** Returns the size of a single executor that has this JVM's heap to itself. */
    public static ExecutorSize single(int slots) {
        return new ExecutorSize(1, slots, new ByteSize(Runtime.getRuntime().maxMemory()));
    }
}
