package io.evenkeel.internal.event.log;

import java.io.IOException;

/** Receives the lines of an event log, in order. Confined to the log's thread. */
public interface LineSink {

    /** Writes complete lines; the caller may reuse the array afterwards. */
    void write(byte[] lines, int length) throws IOException;

    /** Lets readers see what was written. */
    void flush() throws IOException;

    /** Ends a complete log. */
    void finish() throws IOException;

    /** Ends an incomplete log. */
    void abandon();
}
