package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.internal.id.BroadcastId;

/** The source from which executors fetch broadcast values: the driver. Thread-safe. */
@FunctionalInterface
public interface BroadcastSource {

    /**
     * Fetches a value.
     *
     * @param createdAt where the program created it, for messages
     * @throws io.evenkeel.error.EngineException if it was destroyed
     */
    BroadcastValue fetch(BroadcastId id, String createdAt);
}
