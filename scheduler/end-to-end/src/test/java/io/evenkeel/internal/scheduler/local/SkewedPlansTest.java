package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.fuzz.SkewedPlan;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Chains of joins, aggregations and caches on hot keys return the rows of an oracle, whatever is split and whichever executor dies. */
@Timeout(3600)
final class SkewedPlansTest {

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private final Map<String, Integer> applied = new TreeMap<>();
    private int killed;

    @Test
    void fewPlans() {
        run("SkewedPlansTest#fewPlans", 6);
    }

    @Test
    @Tag("fuzz")
    void manyPlans() {
        run("SkewedPlansTest#manyPlans", Integer.getInteger("evenkeel.test.sessions", 1_000));
    }

    private void run(String name, int seeds) {
        Seeds.each(name, seeds, seed -> runSession(new Random(seed)));
        System.out.println(name + ": " + applied + ", executors killed during a job: " + killed);
        if (Long.getLong("evenkeel.test.seed") == null) {
            assertThat(applied.keySet()).containsAll(SkewedPlan.RULES);
            assertThat(killed).isPositive();
        }
    }

    private void runSession(Random random) {
        String[] settings = {
            "evenkeel.default.parallelism", Integer.toString(3 + random.nextInt(5)),
            "evenkeel.stage.maxConsecutiveAttempts", "30",
            "evenkeel.shuffle.chunkSize", (200 + random.nextInt(2000)) + "b",
            "evenkeel.adaptive.split.factor", List.of("1", "1.2", "1.8").get(random.nextInt(3)),
            "evenkeel.adaptive.split.minRecords", Integer.toString(random.nextInt(20)),
            "evenkeel.adaptive.split.maxParts", Integer.toString(2 + random.nextInt(5)),
            "evenkeel.adaptive.twoStage.minShare", "0.1",
            "evenkeel.adaptive.broadcast.enabled", Boolean.toString(random.nextInt(4) == 0)
        };
        try (TestCluster cluster = TestCluster.of(2, 4, directory, settings)) {
            for (int query = 0; query < 8; query++) {
                SkewedPlan plan = SkewedPlan.of(cluster.session(), random);
                Dataset<Pair<Object, Long>> rows = plan.ending(random);
                if (random.nextBoolean()) {
                    plan.verify(collectWhileOneDies(cluster, random, rows));
                }
                plan.verify(random.nextInt(6) == 0 ? rows.take(plan.rows().size() + 1) : rows.collect());
            }
            cluster.events(EngineEvent.PlanAdapted.class)
                    .forEach(event -> applied.merge(event.rule(), 1, Integer::sum));
        }
    }

    /** Kills an executor after a random number of tasks, so that the loss can hit any stage. */
    private <T> List<T> collectWhileOneDies(TestCluster cluster, Random random, Dataset<T> rows) {
        CountDownLatch tasks = new CountDownLatch(1 + random.nextInt(35));
        cluster.session().addListener(event -> {
            if (event instanceof EngineEvent.TaskEnded) {
                tasks.countDown();
            }
        });
        CompletableFuture<List<T>> job = CompletableFuture.supplyAsync(rows::collect);
        await().pollInterval(Duration.ofMillis(1)).forever().until(() -> tasks.getCount() == 0 || job.isDone());
        killed += job.isDone() ? 0 : 1;
        cluster.kill(cluster.executors().get(random.nextInt(2)));
        cluster.addExecutor();
        try {
            return job.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof EngineException failed
                    && failed.code() == ErrorCode.SHUFFLE_OUTPUT_LOST
                    && String.valueOf(failed.getMessage()).contains("one part was committed")) {
                return rows.collect();
            }
            throw e;
        }
    }
}
