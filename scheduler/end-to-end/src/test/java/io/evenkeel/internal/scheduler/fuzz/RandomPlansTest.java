package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.SeedTest;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random plans give the rows that {@link NaiveRunner} gives, as multisets; a short slice in every build, the long run in
 * the suite {@code fuzz}. With plenty of memory, with so little that every structure that can spill does, and on
 * executors one of which is lost.
 */
class RandomPlansTest {

    /** In every build. */
    private static final int PLANS = 128;

    private static final int MANY = 100_000;

    /** Letters of a key where memory is to be short. */
    private static final int WIDE = 5_500;

    /** Chunks that are compressed are kept in memory, and spilled, where raw ones go to the data file at once. */
    private static final String[] COMPRESSED = {
        "evenkeel.memory.fraction", "0.0275", "evenkeel.shuffle.compress", "true"
    };

    /** As little memory outside the heap as there is on it, where the writers' own has room beside kept blocks. */
    private static final String[] OUTSIDE = {
        "evenkeel.memory.fraction",
        "0.03",
        "evenkeel.memory.offHeap.enabled",
        "true",
        "evenkeel.memory.offHeap.size",
        "440k"
    };

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @Test
    void aPlanIsAFunctionOfItsSeed() {
        try (EngineSession naive = naive()) {
            String plan = RandomPlan.of(naive, 11).explain();
            try (EngineSession again = naive()) {
                assertThat(RandomPlan.of(again, 11).explain()).isEqualTo(plan);
            }
        }
    }

    @Test
    @Tag("scaled")
    void plentyOfMemory() {
        run("plentyOfMemory", PLANS / Scale.of(4, 2));
    }

    @Test
    @Tag("scaled")
    void littleMemory() {
        spilling("littleMemory", PLANS / Scale.of(8, 4), COMPRESSED);
    }

    @Test
    @Tag("scaled")
    void lostExecutors() {
        losing("lostExecutors", PLANS / Scale.of(16, 8));
    }

    @Test
    @Tag("fuzz")
    void plentyOfMemoryAtLength() {
        run("plentyOfMemoryAtLength", MANY / 2);
    }

    @Test
    @Tag("scaled")
    void littleMemoryAndPagesOutsideTheHeap() {
        spilling("littleMemoryAndPagesOutsideTheHeap", PLANS / Scale.of(16, 8), OUTSIDE);
    }

    @Test
    @Tag("fuzz")
    void littleMemoryAndPagesOutsideTheHeapAtLength() {
        spilling("littleMemoryAndPagesOutsideTheHeapAtLength", MANY / 6, OUTSIDE);
    }

    @Test
    @Tag("fuzz")
    void littleMemoryAtLength() {
        spilling("littleMemoryAtLength", MANY / 3, COMPRESSED);
    }

    @Test
    @Tag("fuzz")
    void lostExecutorsAtLength() {
        losing("lostExecutorsAtLength", MANY / 6);
    }

    private static EngineSession naive() {
        return EngineSession.builder()
                .runners(new NaiveRunner())
                .config("evenkeel.default.parallelism", "3")
                .build();
    }

    private void run(String test, int plans) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "3");
                EngineSession naive = naive()) {
            Seeds.each("RandomPlansTest#" + test, plans, seed -> {
                compare(RandomPlan.of(cluster.session(), seed), RandomPlan.of(naive, seed));
                cluster.forgetEvents();
            });
        }
    }

    /**
     * Runs plans with wide keys in a pool of about 600 kB, so that they spill. A few are refused, depending on timing: blocks
     * that two tasks are reading cannot be evicted, and can leave too little for a shuffle writer.
     */
    private void spilling(String test, int plans, String... more) {
        ExecutorSize small = new ExecutorSize(1, 2, ByteSize.ofMib(64));
        List<String> settings = new ArrayList<>(List.of(
                "evenkeel.default.parallelism",
                "2",
                "evenkeel.sort.pageSize",
                "2k",
                "evenkeel.spill.blockSize",
                "1k",
                "evenkeel.shuffle.chunkSize",
                "4k",
                "evenkeel.shuffle.file.buffer",
                "1k"));
        settings.addAll(List.of(more));
        try (TestCluster cluster = TestCluster.of(small, directory, settings.toArray(String[]::new));
                EngineSession naive = naive()) {
            AtomicInteger refused = new AtomicInteger();
            SeedTest plan = seed -> {
                try {
                    compare(
                            RandomPlan.ofWideKeys(cluster.session(), seed, WIDE),
                            RandomPlan.ofWideKeys(naive, seed, WIDE));
                } catch (EngineException e) {
                    if (!isForLackOfMemory(e)) {
                        throw e;
                    }
                    System.out.println(test + " with seed " + seed + " was refused: " + e.getMessage());
                    refused.incrementAndGet();
                }
                cluster.forgetEvents();
            };
            Seeds.untilCovered(
                    "RandomPlansTest#" + test,
                    plans,
                    plan,
                    () -> assertThat(cluster.spills()).as("spills").isGreaterThan(plans / 2));
            System.out.println(test + ": " + cluster.spills() + " spills, " + refused + " plans refused");
            assertThat(refused.get()).as("plans refused for lack of memory").isLessThanOrEqualTo(2 + plans / 50);
        }
    }

    /** A kept block that a task reads may leave too little for the least that a writer needs: a plan is refused then. */
    static boolean isForLackOfMemory(Throwable failure) {
        return (failure instanceof EngineException e && e.code() == ErrorCode.OUT_OF_MEMORY)
                || (failure.getCause() != null && isForLackOfMemory(failure.getCause()));
    }

    private void losing(String test, int plans) {
        try (TestCluster cluster = TestCluster.of(3, 1, directory, "evenkeel.default.parallelism", "3");
                EngineSession naive = naive()) {
            Seeds.each("RandomPlansTest#" + test, plans, seed -> {
                KeyedDataset<Object, Long> rows = RandomPlan.of(cluster.session(), seed);
                Map<String, Integer> expected =
                        RandomPlan.counted(RandomPlan.of(naive, seed).collect());
                assertThat(RandomPlan.counted(rows.collect()))
                        .as("before an executor is lost")
                        .isEqualTo(expected);
                cluster.kill(cluster.executors().get((int) (seed % 3)));
                cluster.addExecutor();
                assertThat(RandomPlan.counted(rows.collect()))
                        .as("after an executor was lost")
                        .isEqualTo(expected);
                cluster.forgetEvents();
            });
        }
    }

    private static void compare(KeyedDataset<Object, Long> actual, KeyedDataset<Object, Long> expected) {
        assertThat(RandomPlan.counted(actual.collect()))
                .as(() -> actual.explain())
                .isEqualTo(RandomPlan.counted(expected.collect()));
    }
}
