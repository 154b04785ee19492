package io.evenkeel.broadcast;

import org.jspecify.annotations.Nullable;

/** Provides tasks with the values of broadcast variables. */
@FunctionalInterface
public interface BroadcastReader {

    /**
     * Returns the executor's copy, fetching it if necessary.
     *
     * @param createdAt the call site that created the broadcast, for messages
     */
    @Nullable
    Object read(int id, String createdAt);
}
