package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans on rows in columns give what {@link NaiveRunner} gives row by row, with every writer, skew and little memory. */
@Tag("large")
class RandomTablePlansTest {
    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @Test
    @Tag("scaled")
    void someInEveryBuild() {
        run("someInEveryBuild", Scale.of(10, 20));
    }

    @Test
    @Tag("fuzz")
    void atLength() {
        assertThat(run("atLength", 900) > 0 || Seeds.isReplay()).as("spills").isTrue();
    }

    private TestCluster cluster(SplittableRandom random) {
        String fraction = List.of("0.15", "0.3", "0.9").get(random.nextInt(3));
        String manager = List.of("auto", "auto", "hash", "sort").get(random.nextInt(4));
        return TestCluster.of(
                new ExecutorSize(1, 2, ByteSize.ofMib(64)),
                directory,
                "evenkeel.default.parallelism",
                "3",
                "evenkeel.memory.fraction",
                fraction,
                "evenkeel.shuffle.manager",
                manager,
                "evenkeel.shuffle.sort.bypassMergeThreshold",
                manager.equals("sort") ? "0" : "200",
                "evenkeel.shuffle.compress",
                manager.equals("hash") ? "true" : "auto",
                "evenkeel.sort.pageSize",
                "8k",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.shuffle.chunkSize",
                "8k",
                "evenkeel.memory.forcedSpillInterval",
                String.valueOf(random.nextInt(4)),
                "evenkeel.adaptive.split.minRecords",
                "500");
    }

    /** Gives how often tasks spilled. */
    private long run(String test, int plans) {
        AtomicLong spills = new AtomicLong();
        try (EngineSession naive = EngineSession.builder()
                .runners(new NaiveRunner())
                .config("evenkeel.default.parallelism", "3")
                .build()) {
            AtomicInteger refused = new AtomicInteger();
            Seeds.each("RandomTablePlansTest#" + test, plans, seed -> {
                // one for each plan: what earlier ones broadcast would fill so little memory
                try (TestCluster cluster = cluster(new SplittableRandom(~seed))) {
                    Map<Object, Integer> surplus = RandomTablePlan.counted(cluster.session(), seed, true);
                    RandomTablePlan.counted(naive, seed, false)
                            .forEach((row, count) -> surplus.merge(row, -count, Integer::sum));
                    assertThat(surplus.entrySet().stream()
                                    .filter(row -> row.getValue() != 0)
                                    .limit(10))
                            .isEmpty();
                    spills.addAndGet(cluster.spills());
                } catch (EngineException e) {
                    if (!RandomPlansTest.isForLackOfMemory(e)) {
                        throw e;
                    }
                    refused.incrementAndGet();
                }
            });
            assertThat(refused.get())
                    .as("plans refused for lack of memory")
                    .isLessThanOrEqualTo(Scale.of(2, 4) + plans / 50);
            return spills.get();
        }
    }
}
