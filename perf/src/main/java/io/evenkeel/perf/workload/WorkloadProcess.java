package io.evenkeel.perf.workload;

import io.evenkeel.config.Configuration;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.internal.memory.EarlyFullGc;
import io.evenkeel.stats.TaskMetrics;
import java.nio.file.Path;

/**
 * The process that runs one workload: arguments are workload, variant, scale and directory; the last line it prints is
 * the measurement. Started by {@code spark-submit}, it runs on the cluster of its application.
 */
public final class WorkloadProcess {

    /** Passes the engine name to the process. */
    static final String ENGINE_PROPERTY = "perf.engine";

    /** The engine name that runs tasks in this process; any other name uses a local cluster. */
    private static final String ONE_PROCESS = "evenkeel";

    private static final double MEGABYTE = 1 << 20;

    private WorkloadProcess() {}

    public static void main(String[] arguments) throws Exception {
        RunRequest request =
                new RunRequest(arguments[0], arguments[1], Double.parseDouble(arguments[2]), Path.of(arguments[3]));
        EarlyFullGc.start(Configuration.empty()); // as the launcher does
        System.out.println(measure(request).toJson());
    }

    static Measurement measure(RunRequest request) throws Exception {
        Workload workload = Workloads.named(request.workload());
        TaskWork work = new TaskWork();
        String engine = System.getProperty(ENGINE_PROPERTY, ONE_PROCESS);
        RunMeter meter = RunMeter.start(request, engine, version());
        SessionBuilder builder = EngineSession.builder()
                .name("perf " + request.workload() + " " + request.variant())
                .listener(work);
        if (!Boolean.getBoolean("SPARK_SUBMIT")) {
            builder.master(engine.equals(ONE_PROCESS) ? "local[2]" : "local-cluster[2,1,2g]")
                    .config("evenkeel.local.dirs", request.directory().toString());
        }
        workload.settings(request.variant()).forEach(builder::config);
        Digest digest;
        try (EngineSession session = builder.build()) {
            digest = workload.run(session, request, meter);
        }
        meter.jobIsDone();
        TaskMetrics sum = work.sum();
        meter.tasks(sum.shuffleBytesWritten() / MEGABYTE, sum.spilledBytes() / MEGABYTE, work.maxOverMedian());
        return meter.finish(digest);
    }

    private static String version() {
        String version = EngineSession.class.getPackage().getImplementationVersion();
        return version == null ? "unpacked" : version;
    }
}
