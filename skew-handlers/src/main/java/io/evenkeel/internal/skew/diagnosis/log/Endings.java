package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** How the jobs, the SQL queries and the application ended. Confined to one thread. */
public final class Endings {

    private static final int MAX_ENTRIES = 20_000;

    private final Map<Integer, ErrorText> jobErrors = new HashMap<>();
    private final Map<Long, Query> queries = new HashMap<>();

    int exitCode;

    /**
     * When a SQL query ran, in milliseconds since 1970.
     *
     * @param ended 0 if the log lacks its end
     * @param error empty if it succeeded, and before Spark 3.4
     */
    public record Query(long id, long started, long ended, ErrorText error) {}

    void jobFailed(int job, ErrorText error) {
        if (jobErrors.size() < MAX_ENTRIES) {
            jobErrors.put(job, error);
        }
    }

    void queryStarted(long id, long time) {
        if (queries.size() < MAX_ENTRIES && time > 0) {
            queries.put(id, new Query(id, time, 0, ErrorText.NONE));
        }
    }

    void queryEnded(long id, long time, ErrorText error) {
        queries.computeIfPresent(id, (key, query) -> new Query(id, query.started(), time, error));
    }

    /** Returns the error of a job; empty if it did not fail. */
    public ErrorText jobError(int job) {
        return jobErrors.getOrDefault(job, ErrorText.NONE);
    }

    public Collection<Query> queries() {
        return Collections.unmodifiableCollection(queries.values());
    }

    public Optional<Query> query(long id) {
        return Optional.ofNullable(queries.get(id));
    }

    /** Returns the exit code of the driver; 0 before Spark 4. */
    public int exitCode() {
        return exitCode;
    }
}
