package io.evenkeel.perf.workload;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Measures the single run of a process, for any engine: wall time, CPU time, memory and garbage collection. Result
 * verification is excluded. Confined to one thread.
 */
public final class RunMeter {

    /** Passes the configured memory size to the process; the heap size that the JVM reports is slightly smaller. */
    static final String HEAP_PROPERTY = "perf.heap";

    private static final double NANOS = 1e9;

    private final RunRequest request;
    private final String engine;
    private final String version;
    private final long start = System.nanoTime();
    private double job = -1;
    private double unmeasured;
    private double unmeasuredCpu;
    private double shuffle;
    private double spill;
    private double maxOverMedian = 1;
    private final Map<String, Double> parts = new LinkedHashMap<>();

    private RunMeter(RunRequest request, String engine, String version) {
        this.request = request;
        this.engine = engine;
        this.version = version;
    }

    /** Starts measuring the job, right after the process has started. */
    public static RunMeter start(RunRequest request, String engine, String version) {
        return new RunMeter(request, engine, version);
    }

    /** Runs untimed work that is not part of the job, such as reading back its output. */
    public <T> T unmeasured(Callable<T> check) throws Exception {
        double cpu = ProcessFigures.cpuSeconds();
        long begin = System.nanoTime();
        try {
            return check.call();
        } finally {
            unmeasured += (System.nanoTime() - begin) / NANOS;
            unmeasuredCpu += ProcessFigures.cpuSeconds() - cpu;
        }
    }

    /** Runs a part of the job and also records its time under its name. */
    public <T> T part(String name, Callable<T> work) throws Exception {
        double unmeasuredBefore = unmeasured;
        long begin = System.nanoTime();
        T result = work.call();
        parts.put(name, (System.nanoTime() - begin) / NANOS - (unmeasured - unmeasuredBefore));
        return result;
    }

    /** Marks the end of the job; only process shutdown follows. */
    public void jobIsDone() {
        job = (System.nanoTime() - start) / NANOS - unmeasured;
    }

    /** Records task metrics, if the engine has them: megabytes, and the ratio of the largest task to the median. */
    public void tasks(double shuffleMegabytes, double spillMegabytes, double largestOverMedian) {
        shuffle = shuffleMegabytes;
        spill = spillMegabytes;
        maxOverMedian = largestOverMedian;
    }

    /** Returns the measurement, without the wall time of the process, which only its parent knows. */
    public Measurement finish(Digest result) throws IOException {
        return new Measurement(
                request.workload(),
                request.variant(),
                engine,
                version,
                request.scale(),
                System.getProperty(HEAP_PROPERTY, Runtime.getRuntime().maxMemory() / (1 << 20) + "m"),
                0,
                job,
                ProcessFigures.cpuSeconds() - unmeasuredCpu,
                ProcessFigures.peakRssMegabytes(),
                ProcessFigures.collectionSeconds(),
                shuffle,
                spill,
                maxOverMedian,
                unmeasured,
                result.rows(),
                Long.toHexString(result.hash()),
                parts);
    }
}
