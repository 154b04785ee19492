package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link RandomHistory random histories} of caches, shuffles and losses on a local Spark. */
@Tag("integration")
class RandomHistoriesTest {

    private static JavaSparkContext context;

    @BeforeAll
    static void start() {
        context = TestSpark.context(new SparkConf(false).setMaster("local[2,3]").set("spark.locality.wait", "0"));
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    @Test
    void fewHistories(@TempDir Path directory) {
        runHistories("fewHistories", 2, directory);
    }

    @Test
    @Tag("slow")
    void manyHistories(@TempDir Path directory) {
        runHistories("manyHistories", 200, directory);
    }

    private static void runHistories(String test, int count, Path directory) {
        AtomicInteger recovered = new AtomicInteger();
        Seeds.untilCovered(
                "RandomHistoriesTest#" + test,
                count,
                seed -> recovered.addAndGet(run(seed, directory)),
                () -> assertThat(recovered).as("right results after a loss").hasPositiveValue());
    }

    static int run(long seed, Path directory) throws TimeoutException {
        try (EngineSession session = TestSpark.sessionOn(context)
                        .config("evenkeel.adaptive.advisoryPartitionSize", seed % 4 == 0 ? "64m" : "1b")
                        .build();
                Faults faults = new Faults(context, ~seed)) {
            return new RandomHistory(session, faults, seed, directory.resolve("seed-" + seed)).run();
        }
    }
}
