package io.evenkeel.perf.workload;

import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** An end-to-end benchmark job, written as a user would write it. Stateless. */
interface Workload {

    /** The same partition count as the other engines use. */
    Map<String, String> PARTITIONS = Map.of("evenkeel.default.parallelism", "16");

    /** Returns its name on the command line. */
    String name();

    /** Returns its short name in reports. */
    String title();

    /** Returns a one-line description. */
    String summary();

    /** Returns the variants; the first is the default. */
    List<String> variants();

    /** Generates the input. Not measured. */
    default void prepare(RunRequest request) throws IOException {}

    /** Returns the settings that a variant adds to those of every run. */
    default Map<String, String> settings(String variant) {
        return PARTITIONS;
    }

    /**
     * Runs the job and returns the digest of its result.
     *
     * @param meter is notified of work that only verifies the result
     */
    Digest run(EngineSession session, RunRequest request, RunMeter meter) throws Exception;
}
