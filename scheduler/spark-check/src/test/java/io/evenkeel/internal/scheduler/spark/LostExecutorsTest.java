package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.scheduler.fuzz.IndeterminatePlans;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.testing.Seeds;
import java.io.File;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.shuffle.MetadataFetchFailedException;
import org.apache.spark.storage.RDDBlockId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random plans give the right rows on executors in processes of their own, one of which is killed while they run. */
@Tag("integration")
class LostExecutorsTest {

    @Test
    void fewDeaths() {
        run("fewDeaths", 1);
    }

    @Test
    @Tag("slow")
    void manyDeaths() {
        run("manyDeaths", 100);
    }

    /** After a fetch failure, Spark starts the unfinished tasks again and lets their first attempts run on. */
    @Test
    @Tag("slow")
    void onlyOneAttemptStoresAPartitionOfALocalCheckpoint(@TempDir File directory) {
        try (EngineSession spark = TestSpark.onExecutors(2)) {
            Dataset<Long> input =
                    spark.range(0, 300).keyBy(row -> row).partitionByHash().values();
            List<Long> rows = input.collect();
            long firstRow = rows.get(0);
            long lastRow = rows.get(299);
            SparkContext context = SparkContext.getOrCreate();
            int shuffle = context.newShuffleId() - 1;
            Dataset<String> ids = input.map(row -> {
                        if (row == firstRow) {
                            meet(directory);
                        } else if (row == lastRow && new File(directory, "failed").mkdir()) {
                            await().atMost(Duration.ofMinutes(2)).until(new File(directory, "first")::exists);
                            throw Undeclared.thrown(new MetadataFetchFailedException(shuffle, 0, "lost"));
                        }
                        return UUID.randomUUID().toString();
                    })
                    .localCheckpoint();
            assertThat(directory.list()).contains("second");
            assertThat(ids.union(ids).union(ids).distinct().count()).isEqualTo(300);
            int stored = Collections.max(
                    new JavaSparkContext(context).getPersistentRDDs().keySet());
            for (int partition = 0; partition < 3; partition++) {
                assertThat(context.env()
                                .blockManager()
                                .master()
                                .getLocations(new RDDBlockId(stored, partition))
                                .size())
                        .isOne();
            }
        }
    }

    /** Makes two attempts of the task with this row overlap: the first waits for the second. */
    private static void meet(File directory) {
        File second = new File(directory, "second");
        if (new File(directory, "first").mkdir()) {
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(5))
                    .until(second::exists);
        } else {
            boolean unused = second.mkdir();
        }
    }

    private static void run(String test, int plans) {
        try (EngineSession spark = TestSpark.onExecutors(2);
                EngineSession naive = TestSpark.naive()) {
            Seeds.each("LostExecutorsTest#" + test, plans, seed -> {
                Map<String, Integer> expected =
                        RandomPlan.counted(RandomPlan.of(naive, seed).collect());
                KeyedDataset<Object, Long> rows = RandomPlan.of(spark, seed);
                assertThat(RandomPlan.counted(rows.collect()))
                        .as("before a death")
                        .isEqualTo(expected);
                List<Long> executors = executors(spark);
                CompletableFuture<Boolean> death =
                        CompletableFuture.supplyAsync(() -> kill(executors.get((int) (seed % executors.size()))));
                assertRightOrRefused(rows, expected);
                assertThat(death.get()).as("an executor was killed").isTrue();
                assertRightOrRefused(rows, expected);
            });
        }
    }

    private static void assertRightOrRefused(KeyedDataset<Object, Long> rows, Map<String, Integer> expected) {
        try {
            assertThat(RandomPlan.counted(rows.collect())).isEqualTo(expected);
        } catch (EngineException e) {
            IndeterminatePlans.assertDocumentedRefusal(e, "its input is indeterminate", rows);
        }
    }

    /** The processes that run tasks. */
    private static List<Long> executors(EngineSession spark) {
        return spark.range(0, 8)
                .map(row -> ProcessHandle.current().pid())
                .distinct()
                .collect();
    }

    private static boolean kill(long process) {
        return ProcessHandle.of(process).map(ProcessHandle::destroyForcibly).orElse(false);
    }
}
