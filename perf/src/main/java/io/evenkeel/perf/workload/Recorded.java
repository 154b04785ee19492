package io.evenkeel.perf.workload;

/**
 * A recorded measurement. Immutable.
 *
 * @param time the time of the run, in ISO 8601
 * @param canary the seconds that {@link Canary} took at that time
 */
record Recorded(String time, double canary, Measurement measurement) {

    /** A placeholder for an unused canary time: Evenkeel itself is always rerun. */
    static final double NO_CANARY = 0;

    /** The allowed relative difference in canary time; another or a busy machine differs by more. */
    private static final double TOLERANCE = 0.1;

    /**
     * Parses the output of {@link #toJson}.
     *
     * @throws RuntimeException if the line is not a recorded run
     */
    static Recorded ofJson(String line) {
        JsonLine json = new JsonLine(line);
        return new Recorded(json.text("time"), json.number("canary_s"), Measurement.of(json));
    }

    String toJson() {
        return JsonLine.write(json -> {
            json.writeStringProperty("time", time);
            json.writeNumberProperty("canary_s", Math.round(canary * 1000) / 1000.0);
            measurement.writeTo(json);
        });
    }

    /** Returns whether this run had the same parameters, ignoring the engine's version. */
    boolean isOf(RunRequest request, String engine, String heap) {
        return measurement.workload().equals(request.workload())
                && measurement.variant().equals(request.variant())
                && measurement.engine().equals(engine)
                && measurement.heap().equals(heap)
                && Double.compare(measurement.scale(), request.scale()) == 0;
    }

    /** Returns whether the machine was as fast as it is now. */
    boolean isComparable(double canaryNow) {
        return Math.abs(canary / canaryNow - 1) <= TOLERANCE;
    }
}
