package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
                assertThat(RandomPlan.counted(rows.collect()))
                        .as("while one dies")
                        .isEqualTo(expected);
                assertThat(death.get()).as("an executor was killed").isTrue();
                assertThat(RandomPlan.counted(rows.collect()))
                        .as("after a death")
                        .isEqualTo(expected);
            });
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
