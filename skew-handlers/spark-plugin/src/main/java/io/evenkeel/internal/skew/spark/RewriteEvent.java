package io.evenkeel.internal.skew.spark;

import org.apache.spark.scheduler.SparkListenerEvent;

/**
 * Notifies Spark's listeners, and thus the plugin's report, of a rewrite by the skew extension. Immutable.
 *
 * @param line the line that the extension logged
 */
public record RewriteEvent(String line) implements SparkListenerEvent {

    /** Keeps the event out of the event log, whose readers do not have this class. */
    @Override
    public boolean logEvent() {
        return false;
    }
}
