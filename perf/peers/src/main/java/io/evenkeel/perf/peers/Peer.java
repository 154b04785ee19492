package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.RunMeter;
import io.evenkeel.perf.workload.RunRequest;

/** An engine with the workloads that it can run. */
interface Peer {

    String version();

    /** Generates a run's input unless it exists. Not measured. */
    default void prepare(RunRequest request) throws Exception {}

    /**
     * Runs the workload and returns the digest of its result.
     *
     * @throws IllegalArgumentException if the engine has no such variant
     */
    Digest run(RunRequest request, RunMeter meter) throws Exception;

    /** Returns the exception for a variant that the engine does not support. */
    static IllegalArgumentException without(RunRequest request) {
        return new IllegalArgumentException(
                "there is no " + request.workload() + " " + request.variant() + " on this engine");
    }
}
