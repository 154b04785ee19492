package io.evenkeel.internal.event.log;

/** The web UI and the log that it reads. Immutable. */
public record ShownLog(LivePage page, EventLog log) implements AutoCloseable {

    @Override
    public void close() {
        log.close();
        page.close();
    }
}
