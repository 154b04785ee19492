package io.evenkeel.internal.scheduler.spark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.storage.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures workloads of {@code perf} on a cluster, and checks that all engines compute the same result. The system properties
 * {@code evenkeel.test.cluster.workloads}, {@code .engines} and {@code .settings} are lists separated by commas; the last has Spark
 * settings as {@code key=value}.
 */
@Tag("spark-speed")
class ClusterSpeedTest {

    private static final String ENGINE = "evenkeel";
    private static final Pattern JOB_MILLIS = Pattern.compile(JobClock.LABEL + "(\\d+)");
    private static final Pattern RESULT = Pattern.compile("(\"result_rows\":\\d+,\"result_hash\":\"\\w+\")");

    private static List<String> property(String name, String otherwise) {
        return Stream.of(System.getProperty("evenkeel.test.cluster." + name, otherwise)
                        .split(",", -1))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    @Test
    void measure(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (NamespaceCluster cluster = new NamespaceCluster(SparkRelease.NEWEST, directory)) {
            ProgramJar.write(cluster.published().resolve("clock.jar"), JobClock.class);
            cluster.start(Map.of());
            System.out.println("| workload | engine | jobs, s | start-up and end, s | CPU of executors, s |");
            for (String workload : property("workloads", "W3:uniform1m:0.1,W4:uniform:0.1,W5:shuffle-auto:0.1")) {
                Set<String> results = new HashSet<>();
                for (String engine : property("engines", ENGINE + ",spark-rdd,spark-sql")) {
                    results.add(measure(cluster, workload, engine));
                }
                assertThat(results).as("results of " + workload).hasSize(1);
            }
        }
    }

    /** Prints one row of the table, and returns the digest of the result. */
    private static String measure(NamespaceCluster cluster, String workload, String engine) throws Exception {
        Path directory = Files.createTempDirectory(cluster.shared(), engine);
        String clock = cluster.published().resolve("clock.jar").toString();
        List<String> arguments = new ArrayList<>();
        if (engine.equals(ENGINE)) {
            arguments.addAll(List.of("--jars", clock, "--class", "io.evenkeel.perf.workload.WorkloadProcess"));
            arguments.add(jar("perf/target/quick", "evenkeel-perf-"));
        } else {
            String jars = String.join(
                    ",",
                    clock,
                    jar("perf/target/quick", "evenkeel-perf-"),
                    jar("examples/target/dist/lib", "evenkeel-engine-core-"),
                    jar("examples/target/dist/lib", "jackson-core-"));
            arguments.addAll(List.of("--jars", jars, "--class", "io.evenkeel.perf.peers.PeerProcess"));
            arguments.addAll(List.of(jar("perf/peers/target/quick", "evenkeel-peers-"), engine, "run"));
        }
        arguments.addAll(List.of(workload.split(":")));
        arguments.add(directory.toString());

        double cpuBefore = cluster.executorCpuSeconds();
        long start = System.nanoTime();
        String output = engine.equals(ENGINE)
                ? cluster.submit(settings(), arguments)
                : cluster.sparkSubmit(settings(), arguments);
        double seconds = (System.nanoTime() - start) / 1e9;
        double jobs = Long.parseLong(find(JOB_MILLIS, output)) / 1e3;
        double cpu = cluster.executorCpuSeconds() - cpuBefore;
        System.out.printf(
                Locale.ROOT, "| %s | %s | %.1f | %.1f | %.1f |%n", workload, engine, jobs, seconds - jobs, cpu);
        FileTree.delete(directory);
        return find(RESULT, output);
    }

    /** The context waits for both executors, so that their start does not count as time of the jobs. */
    private static Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "spark.executor.cores", "1",
                "spark.cores.max", String.valueOf(NamespaceCluster.WORKERS),
                "spark.executor.memory", "2g",
                "spark.scheduler.minRegisteredResourcesRatio", "1",
                "spark.scheduler.maxRegisteredResourcesWaitingTime", "300s",
                "spark.extraListeners", JobClock.class.getName()));
        for (String setting : property("settings", "")) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return settings;
    }

    private static String jar(String directory, String prefix) throws IOException {
        Path built = NamespaceCluster.project().resolve(directory);
        assertThat(built).as("the result of 'mvn -Pquick,peers package'").isDirectory();
        try (Stream<Path> files = Files.list(built)) {
            return files.filter(file -> file.getFileName().toString().matches(prefix + "\\d.*\\.jar"))
                    .findFirst()
                    .orElseThrow()
                    .toString();
        }
    }

    private static String find(Pattern pattern, String output) {
        Matcher matcher = pattern.matcher(output);
        assertThat(matcher.find()).as("%s in the output", pattern).isTrue();
        return matcher.group(1);
    }
}
