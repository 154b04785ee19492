package io.evenkeel.internal.scheduler.spark.cluster;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.internal.scheduler.fuzz.RandomTablePlan;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;

/** The application that {@link ClusterMatrixTest} submits. It prints {@link #PASSED} if all its checks hold. */
public final class ClusterProgram {

    static final String PASSED = "all checks passed";

    static final String DUMMY_SECRET = "a-dummy-secret";

    private ClusterProgram() {}

    /** Arguments: the first seed, the number of plans, the directory that all hosts share, and one that workers cannot see. */
    public static void main(String[] arguments) throws IOException {
        long firstSeed = Long.parseLong(arguments[0]);
        int plans = Integer.parseInt(arguments[1]);
        // A standalone worker removes the secret from the settings of a driver that it starts, and Spark then demands
        // it.
        SparkConf settings = new SparkConf().setAppName("matrix").set("spark.authenticate.secret", DUMMY_SECRET);
        try (JavaSparkContext context = new JavaSparkContext(settings);
                EngineSession naive = EngineSession.builder()
                        .runners(new NaiveRunner())
                        .config("evenkeel.default.parallelism", "3")
                        .build()) {
            try (EngineSession session = EngineSession.builder().build()) {
                int cores = context.getConf().getInt("spark.cores.max", 0);
                require("partitions of the first job", session.defaultPartitions(), 2 * cores);
                checkFiles(session, context.sc(), Path.of(arguments[2]), Path.of(arguments[3]));
                checkLostExecutor(session, Path.of(arguments[2]));
            }
            try (EngineSession session = EngineSession.builder()
                    .config("evenkeel.default.parallelism", "3")
                    .config("evenkeel.adaptive.split.minRecords", "20")
                    .config("evenkeel.adaptive.split.factor", "1.5")
                    .config("evenkeel.join.keyFilter.minOtherFiles", "0b")
                    .build()) {
                for (long seed = firstSeed; seed < firstSeed + plans; seed++) {
                    checkPlan(session, naive, seed);
                }
                List<Long> directories = session.range(0, 8)
                        .map(row -> directoriesOfSessions())
                        .distinct()
                        .collect();
                require("sessions that executors hold", directories, List.of(1L));
            }
        }
        System.out.println(PASSED);
    }

    private static void checkPlan(EngineSession session, EngineSession naive, long seed) {
        if (seed % 5 == 0) {
            require(
                    "table plan " + seed,
                    RandomTablePlan.counted(session, seed, true),
                    RandomTablePlan.counted(naive, seed, false));
        } else {
            require(
                    "plan " + seed,
                    RandomPlan.counted(RandomPlan.of(session, seed).collect()),
                    RandomPlan.counted(RandomPlan.of(naive, seed).collect()));
        }
    }

    private static void checkFiles(EngineSession session, SparkContext spark, Path shared, Path hidden)
            throws IOException {
        String output =
                Files.createTempDirectory(shared, "output").resolve("rows").toString();
        session.range(0, 1000).map(String::valueOf).repartition(3).saveAsTextFile(output);
        // Only the driver's Hadoop configuration defines this scheme.
        require("rows read back", session.textFile("located://" + output).count(), 1000L);

        if (spark.deployMode().equals("client")) {
            String rejection = "";
            try {
                session.range(0, 10).saveAsTextFile(hidden.resolve("rows").toString());
            } catch (EngineException e) {
                rejection = String.valueOf(e.getMessage());
            }
            require("rejection '" + rejection + "'", rejection.contains("executors cannot see it"), true);
        }
    }

    /** One executor halts after it has written shuffle data and cached rows. */
    private static void checkLostExecutor(EngineSession session, Path shared) throws IOException {
        String trigger = Files.createTempFile(shared, "halt", "").toString();
        Broadcast<Long> factor = session.broadcast(3L);
        Dataset<Long> cached = session.range(0, 100_000).repartition(4).persist(StorageLevel.MEMORY_AND_DISK);
        require("cached rows", cached.count(), 100_000L);

        Optional<Long> sum = cached.keyBy(row -> row % 1000)
                .reduceByKey(Long::sum)
                .values()
                .map(value -> {
                    if (Files.deleteIfExists(Path.of(trigger))) {
                        Runtime.getRuntime().halt(1);
                    }
                    return value * factor.value();
                })
                .reduce(Long::sum);

        require("sum after an executor was lost", sum, Optional.of(3 * 99_999L * 100_000 / 2));
        require("an executor was lost", Files.exists(Path.of(trigger)), false);
    }

    private static long directoriesOfSessions() throws IOException {
        Path root =
                SparkEnv.get().blockManager().diskBlockManager().localDirs()[0].toPath();
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("evenkeel"))
                    .count();
        }
    }

    private static void require(String what, Object actual, Object expected) {
        if (!actual.equals(expected)) {
            throw new AssertionError(what + ": expected " + expected + " but was " + actual);
        }
    }
}
