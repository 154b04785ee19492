package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.fuzz.ForcedSplits;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.testing.SchemaRowJobs;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random plans give on executors that are processes the rows that a naive runner gives; many in the suite {@code slow}. */
@Tag("integration")
class ProcessPlansTest {

    @Test
    void fewPlans() {
        run("fewPlans", 50);
    }

    @Test
    @Tag("slow")
    void manyPlans() {
        run("manyPlans", 2_000);
    }

    @Test
    void rowsWithASchema(@TempDir Path directory) {
        try (EngineSession session =
                EngineSession.builder().master("local-cluster[2,1,512]").build()) {
            Seeds.each("ProcessPlansTest#rowsWithASchema", 1, seed -> SchemaRowJobs.check(session, directory, seed));
        }
    }

    @Test
    void splitStragglers(@TempDir Path directory) throws IOException {
        ForcedSplits.check(
                "ProcessPlansTest#splitStragglers",
                EngineSession.builder().master("local-cluster[2,2,512]"),
                directory,
                15);
    }

    private static void run(String test, int plans) {
        try (EngineSession processes = EngineSession.builder()
                        .master("local-cluster[2,2,512]")
                        .config("evenkeel.memory.failOnLeak", "true")
                        .config("evenkeel.default.parallelism", "3")
                        .build();
                EngineSession naive = EngineSession.builder()
                        .runners(new NaiveRunner())
                        .config("evenkeel.default.parallelism", "3")
                        .build()) {
            Seeds.each("ProcessPlansTest#" + test, plans, seed -> {
                KeyedDataset<Object, Long> actual = RandomPlan.of(processes, seed);
                assertThat(RandomPlan.counted(actual.collect()))
                        .as(actual::explain)
                        .isEqualTo(RandomPlan.counted(RandomPlan.of(naive, seed).collect()));
            });
        }
    }
}
