package io.evenkeel.internal.rpc;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Receives messages one at a time; no two of its methods run at a time. None may wait for long. */
public interface Endpoint {

    /** Replies to a request; has no effect for a one-way message. Thread-safe, and may be used later. */
    interface Answer {

        void give(@Nullable Object answer);

        void fail(Throwable problem);
    }

    /** Called first. */
    default void onStart() {}

    /** Handles a message. An exception becomes the reply to a request, and otherwise goes to {@link #onError}. */
    void receive(Object message, Peer sender, Answer answer) throws Exception;

    /** Called when handling a one-way message has failed. */
    default void onError(Throwable problem) {
        LoggerFactory.getLogger(Endpoint.class).warn("a message could not be handled", problem);
    }

    /** Called when a process has connected and authenticated. */
    default void onConnected(Peer peer) {}

    /** Called when a process has disconnected. */
    default void onDisconnected(Peer peer) {}

    /** A connection failed; {@link #onDisconnected} follows. */
    default void onNetworkError(Peer peer, Throwable problem) {}

    /** Called last. */
    default void onStop() {}
}
