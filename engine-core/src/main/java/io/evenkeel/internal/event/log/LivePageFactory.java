package io.evenkeel.internal.event.log;

/** Starts the web UI of a session. A service, listed under {@code META-INF/services}. */
public interface LivePageFactory {

    /**
     * Starts a server on the loopback interface.
     *
     * @param port the port to listen on; a free port is chosen if it is 0 or in use
     * @param token required of every request; empty for no authentication
     */
    LivePage open(int port, String token);
}
