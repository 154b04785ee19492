package io.evenkeel.internal.scheduler.spark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.internal.scheduler.spark.LocatedFileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link ClusterProgram} on the oldest and the newest supported Spark, with every pair of the settings that clusters
 * commonly have. {@code -Devenkeel.test.cluster.plans} is the number of random plans for each row of the matrix, and
 * {@code -Devenkeel.test.cluster.rows=0,3} selects rows.
 */
class ClusterMatrixTest {

    private enum Option {
        KRYO,
        /** Authentication, and encryption of I/O and network. The daemons need it too. */
        SECURE,
        SHUFFLE_SERVICE,
        DYNAMIC_ALLOCATION,
        SPECULATION,
        SEVERAL_CORES,
        CLUSTER_MODE
    }

    private static final List<Set<Option>> ROWS = List.of(
            Set.of(),
            Set.of(Option.KRYO, Option.SECURE, Option.SHUFFLE_SERVICE, Option.SEVERAL_CORES),
            Set.of(Option.KRYO, Option.SECURE, Option.DYNAMIC_ALLOCATION, Option.CLUSTER_MODE),
            Set.of(Option.KRYO, Option.SHUFFLE_SERVICE, Option.SPECULATION, Option.SEVERAL_CORES, Option.CLUSTER_MODE),
            Set.of(Option.SECURE, Option.DYNAMIC_ALLOCATION, Option.SPECULATION, Option.SEVERAL_CORES),
            Set.of(Option.SHUFFLE_SERVICE, Option.DYNAMIC_ALLOCATION, Option.SPECULATION, Option.CLUSTER_MODE));

    private static final String SMALL_JVM = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1";
    private static final String SELECTED = System.getProperty("evenkeel.test.cluster.rows", "0,1,2,3,4,5");
    private static final int PLANS = Integer.getInteger("evenkeel.test.cluster.plans", 10);

    @Test
    void theRowsCoverAllPairs() {
        for (Option one : Option.values()) {
            for (Option other : EnumSet.complementOf(EnumSet.of(one))) {
                assertThat(ROWS.stream()
                                .map(row -> List.of(row.contains(one), row.contains(other)))
                                .distinct())
                        .as("%s with %s", one, other)
                        .hasSize(4);
            }
        }
    }

    @Test
    @Tag("cluster")
    void oldestSpark(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        run(SparkRelease.OLDEST, false, directory);
    }

    @Test
    @Tag("cluster")
    void oldestSparkSecured(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        run(SparkRelease.OLDEST, true, directory);
    }

    @Test
    @Tag("cluster")
    void newestSpark(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        run(SparkRelease.NEWEST, false, directory);
    }

    @Test
    @Tag("cluster")
    void newestSparkSecured(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        run(SparkRelease.NEWEST, true, directory);
    }

    private static void run(SparkRelease release, boolean isSecure, Path directory) throws Exception {
        try (NamespaceCluster cluster = new NamespaceCluster(release, directory)) {
            ProgramJar.write(
                    cluster.published().resolve("program.jar"),
                    ClusterProgram.class,
                    RandomPlan.class,
                    NaiveRunner.class);
            Files.writeString(
                    cluster.hadoopConfiguration().resolve("core-site.xml"),
                    "<configuration><property><name>fs.located.impl</name><value>" + LocatedFileSystem.class.getName()
                            + "</value></property></configuration>");
            Map<String, String> daemons = new HashMap<>(security(isSecure));
            daemons.put("spark.shuffle.service.enabled", "true");
            cluster.start(daemons);
            for (Set<Option> row : ROWS) {
                if (row.contains(Option.SECURE) == isSecure && SELECTED.contains(String.valueOf(ROWS.indexOf(row)))) {
                    submit(
                            cluster,
                            row,
                            1_000_000L * (ROWS.indexOf(row) + (release.equals(SparkRelease.OLDEST) ? 0 : 10)));
                    System.out.println(release + ", row " + row + ": " + PLANS + " plans passed");
                }
            }
        }
    }

    private static void submit(NamespaceCluster cluster, Set<Option> row, long firstSeed) throws Exception {
        boolean isClusterMode = row.contains(Option.CLUSTER_MODE);
        String jar = isClusterMode
                ? NamespaceCluster.HTTP + "program.jar"
                : cluster.published().resolve("program.jar").toString();
        String output = cluster.submit(
                settings(row),
                List.of(
                        "--deploy-mode",
                        isClusterMode ? "cluster" : "client",
                        "--driver-java-options",
                        SMALL_JVM,
                        "--class",
                        ClusterProgram.class.getName(),
                        jar,
                        String.valueOf(firstSeed),
                        String.valueOf(PLANS),
                        cluster.shared().toString(),
                        cluster.published().toString()));
        if (isClusterMode) {
            Path driver = cluster.latestDriver();
            assertThat(Commands.read(driver.resolve("stdout")))
                    .as(() -> "row " + row + ", " + Commands.tail(driver.resolve("stderr")))
                    .contains(ClusterProgram.PASSED);
        } else {
            assertThat(output).as("row " + row).contains(ClusterProgram.PASSED);
        }
    }

    private static Map<String, String> security(boolean isSecure) {
        return isSecure
                ? Map.of(
                        "spark.authenticate", "true",
                        "spark.authenticate.secret", ClusterProgram.DUMMY_SECRET,
                        "spark.network.crypto.enabled", "true")
                : Map.of();
    }

    private static Map<String, String> settings(Set<Option> row) {
        int cores = row.contains(Option.SEVERAL_CORES) ? 2 : 1;
        Map<String, String> settings = new HashMap<>(security(row.contains(Option.SECURE)));
        settings.put("spark.io.encryption.enabled", String.valueOf(row.contains(Option.SECURE)));
        settings.put("spark.shuffle.service.enabled", String.valueOf(row.contains(Option.SHUFFLE_SERVICE)));
        settings.put("spark.executor.cores", String.valueOf(cores));
        settings.put("spark.cores.max", String.valueOf(cores * NamespaceCluster.WORKERS));
        settings.put("spark.executor.memory", "768m");
        settings.put("spark.executor.extraJavaOptions", SMALL_JVM);
        settings.put("spark.shuffle.io.retryWait", "1s");
        settings.put("evenkeel.console", "none");
        if (row.contains(Option.KRYO)) {
            settings.put("spark.serializer", "org.apache.spark.serializer.KryoSerializer");
        }
        if (row.contains(Option.DYNAMIC_ALLOCATION)) {
            settings.put("spark.dynamicAllocation.enabled", "true");
            settings.put(
                    "spark.dynamicAllocation.shuffleTracking.enabled",
                    String.valueOf(!row.contains(Option.SHUFFLE_SERVICE)));
        }
        if (row.contains(Option.SPECULATION)) { // so eager that second attempts do run, and are killed
            settings.put("spark.speculation", "true");
            settings.put("spark.speculation.interval", "10ms");
            settings.put("spark.speculation.quantile", "0.1");
            settings.put("spark.speculation.multiplier", "0.1");
            settings.put("spark.speculation.minTaskRuntime", "1ms");
            settings.put("spark.speculation.efficiency.enabled", "false");
        }
        if (row.contains(Option.CLUSTER_MODE)) { // the driver runs on a worker, which has none of the submitter's files
            settings.put("evenkeel.submit.libraryUri", NamespaceCluster.HTTP + "lib");
            settings.put("spark.hadoop.fs.located.impl", LocatedFileSystem.class.getName());
        }
        return settings;
    }
}
