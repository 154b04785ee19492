package io.evenkeel.internal.skew.page;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The applications that a site shows. Thread-safe. */
interface Applications {

    /**
     * An application in a line. Times are milliseconds since 1970.
     *
     * @param source the log's name; empty for one that runs in this process
     * @param ended 0 if it runs
     */
    record Entry(String id, String name, String user, String version, String source, long started, long ended) {

        boolean isRunning() {
            return ended == 0;
        }

        /** Returns whether it runs in this process. */
        boolean isLive() {
            return isRunning() && source.isEmpty();
        }
    }

    /** Returns all applications, the latest first. */
    List<Entry> list();

    /** Returns the number of failed jobs by source, for those of these applications where it is cheap to find. */
    default Map<String, Long> failedJobs(List<Entry> entries) {
        return Map.of();
    }

    /** Returns the application with this id. */
    Optional<ShownApplication> find(String id);
}
