package io.evenkeel.perf.workload;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/**
 * The measurements of a run, stored as one line of JSON. Units are seconds and megabytes of 2^20 bytes. Immutable.
 *
 * @param job the time of the job alone, without process startup
 * @param wall the time of the whole process, from start to exit
 * @param maxOverMedianTask input plus output records of the largest task over the median, in the most skewed stage
 * @param unmeasured the time spent verifying the result, which all other times exclude
 * @param parts the times of the job's parts by name, in execution order
 */
public record Measurement(
        String workload,
        String variant,
        String engine,
        String version,
        double scale,
        String heap,
        double wall,
        double job,
        double cpu,
        double peakRss,
        double gc,
        double shuffle,
        double spill,
        double maxOverMedianTask,
        double unmeasured,
        long resultRows,
        String resultHash,
        Map<String, Double> parts) {

    public Measurement {
        parts = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
    }

    /** Returns a copy with the wall time of a process that ran for {@code seconds}. */
    Measurement ofProcess(double seconds) {
        return new Measurement(
                workload,
                variant,
                engine,
                version,
                scale,
                heap,
                seconds - unmeasured,
                job,
                cpu,
                peakRss,
                gc,
                shuffle,
                spill,
                maxOverMedianTask,
                unmeasured,
                resultRows,
                resultHash,
                parts);
    }

    public String toJson() {
        return JsonLine.write(this::writeTo);
    }

    /** Writes the properties into an open JSON object. */
    void writeTo(JsonGenerator json) {
        json.writeStringProperty("workload", workload);
        json.writeStringProperty("variant", variant);
        json.writeStringProperty("engine", engine);
        json.writeStringProperty("version", version);
        json.writeNumberProperty("scale", scale);
        json.writeStringProperty("heap", heap);
        json.writeNumberProperty("wall_s", rounded(wall));
        json.writeNumberProperty("job_s", rounded(job));
        json.writeNumberProperty("cpu_s", rounded(cpu));
        json.writeNumberProperty("peak_rss_mb", rounded(peakRss));
        json.writeNumberProperty("gc_s", rounded(gc));
        json.writeNumberProperty("shuffle_mb", rounded(shuffle));
        json.writeNumberProperty("spill_mb", rounded(spill));
        json.writeNumberProperty("max_over_median_task", rounded(maxOverMedianTask));
        json.writeNumberProperty("unmeasured_s", rounded(unmeasured));
        json.writeNumberProperty("result_rows", resultRows);
        json.writeStringProperty("result_hash", resultHash);
        if (!parts.isEmpty()) {
            json.writeObjectPropertyStart("parts_s");
            parts.forEach((part, seconds) -> json.writeNumberProperty(part, Math.round(seconds * 1000) / 1000.0));
            json.writeEndObject();
        }
    }

    private static double rounded(double value) {
        return Math.round(value * 100) / 100.0;
    }

    /**
     * Parses the output of {@link #toJson}.
     *
     * @throws IOException if the line is not a measurement
     */
    static Measurement ofJson(String line) throws IOException {
        try {
            return of(new JsonLine(line));
        } catch (RuntimeException e) {
            throw new IOException("not a measurement: " + line, e);
        }
    }

    /**
     * Reads the properties that {@link #writeTo} wrote and ignores others.
     *
     * @throws IllegalArgumentException if one is missing
     */
    static Measurement of(JsonLine line) {
        return new Measurement(
                line.text("workload"),
                line.text("variant"),
                line.text("engine"),
                line.text("version"),
                line.number("scale"),
                line.text("heap"),
                line.number("wall_s"),
                line.number("job_s"),
                line.number("cpu_s"),
                line.number("peak_rss_mb"),
                line.number("gc_s"),
                line.number("shuffle_mb"),
                line.number("spill_mb"),
                line.number("max_over_median_task"),
                line.number("unmeasured_s"),
                Long.parseLong(line.text("result_rows")),
                line.text("result_hash"),
                line.numbers("parts_s"));
    }
}
