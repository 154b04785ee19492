package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.internal.id.BroadcastId;
import org.jspecify.annotations.Nullable;

/** Provides a task with broadcast values; a function may reference broadcasts of several sessions. */
@FunctionalInterface
public interface BroadcastLookup {

    /**
     * Returns the executor's copy, and fetches it if necessary.
     *
     * @param createdAt where the program created it, for messages
     * @throws io.evenkeel.error.EngineException if it is another session's
     */
    @Nullable
    Object read(BroadcastId id, String createdAt);
}
