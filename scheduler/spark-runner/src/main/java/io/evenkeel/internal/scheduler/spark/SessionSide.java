package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.id.BroadcastId;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.broadcast.Broadcast;

/**
 * The state of a session that tasks carry to executors. A recomputed stage carries the state from when it was planned, so an
 * executor can receive an old one after a newer one. Immutable by convention.
 *
 * @param session a number that no other session has
 * @param version increases with each stage that is planned
 * @param settings the engine's settings
 * @param stores Hadoop's settings, as system properties
 * @param broadcasts the serialised values that can be read
 * @param destroyed the destroyed broadcasts, with the call site that destroyed each
 * @param closedSessions sessions of the same driver that were closed recently
 */
record SessionSide(
        long session,
        long version,
        HashMap<String, String> settings,
        HashMap<String, String> stores,
        HashMap<BroadcastId, Broadcast<byte[]>> broadcasts,
        HashMap<BroadcastId, String> destroyed,
        List<Long> closedSessions)
        implements Serializable {

    Configuration configuration() {
        return Configuration.of(Map.copyOf(settings));
    }
}
