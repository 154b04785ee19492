package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.fuzz.ForcedSplits;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.SchemaRowJobs;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random plans give on executors that are processes the rows that a naive runner gives; many in the suite {@code slow}. */
@Tag("integration")
class ProcessPlansTest {

    @Test
    @Tag("scaled")
    void fewPlans() {
        run("fewPlans", Scale.of(6, 15));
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
    @Tag("scaled")
    void splitStragglers(@TempDir Path directory) throws IOException {
        ForcedSplits.check(
                "ProcessPlansTest#splitStragglers",
                EngineSession.builder().master("local-cluster[2,2,512]"),
                directory,
                Scale.of(6, 15));
    }

    @Test
    void stragglersUseTheSlotsOfOtherProcesses() {
        Set<ExecutorId> helped = ConcurrentHashMap.newKeySet();
        try (EngineSession session = EngineSession.builder()
                .master("local-cluster[2,1,512]")
                .config("evenkeel.default.parallelism", "1")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded ended
                            && ended.task().attempt().isSubtask()) {
                        helped.add(ended.executor());
                    }
                })
                .build()) {
            LongAccumulator seen = session.longAccumulator("seen");
            Dataset<Long> rows = session.range(0, 1_500).map(n -> {
                Thread.sleep(2);
                seen.add(1);
                return n;
            });
            assertThat(rows.collect())
                    .isEqualTo(LongStream.range(0, 1_500).boxed().toList());
            assertThat(helped).hasSize(2);
            helped.clear();
            assertThat(rows.keyBy(n -> n % 2).reduceByKey(Long::sum).collectAsMap())
                    .isEqualTo(Map.of(0L, 749L * 750, 1L, 750L * 750));
            assertThat(helped).hasSize(2);
            assertThat(seen.value()).isEqualTo(3_000);
        }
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
