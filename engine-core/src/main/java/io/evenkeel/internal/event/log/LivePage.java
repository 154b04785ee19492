package io.evenkeel.internal.event.log;

import io.evenkeel.internal.event.ThreadDump;
import java.net.URI;
import java.util.function.Function;

/** The web UI of a running session. It reads the session's event log as it is written. Thread-safe. */
public interface LivePage extends AutoCloseable {

    /** Returns its address, which never contains the token. */
    URI address();

    /** Returns the sink for the lines of the event log. */
    LineSink lines();

    /** Sets the source of thread dumps, by executor id. Called once the session's runner has started. */
    void takeThreadDumpsFrom(Function<String, ThreadDump> executors);

    /** Stops the server. Idempotent. */
    @Override
    void close();
}
