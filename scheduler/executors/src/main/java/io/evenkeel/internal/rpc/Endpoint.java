package io.evenkeel.internal.rpc;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Takes messages, one after the other; no two of its methods run at a time. None may wait for long. */
public interface Endpoint {

    /** Answers a message that was asked; of no effect for one that was only sent. Thread-safe, and may be used later. */
    interface Answer {

        void give(@Nullable Object answer);

        void fail(Throwable problem);
    }

    /** Called first. */
    default void onStart() {}

    /** A message came. What this throws is the answer to who asked, and else goes to {@link #onError}. */
    void receive(Object message, Peer sender, Answer answer) throws Exception;

    /** A message that nobody waits for could not be dealt with. */
    default void onError(Throwable problem) {
        LoggerFactory.getLogger(Endpoint.class).warn("a message could not be handled", problem);
    }

    /** A process has connected and proved who it is. */
    default void onConnected(Peer peer) {}

    /** A process has gone. */
    default void onDisconnected(Peer peer) {}

    /** A connection failed; {@link #onDisconnected} follows. */
    default void onNetworkError(Peer peer, Throwable problem) {}

    /** Called last. */
    default void onStop() {}
}
