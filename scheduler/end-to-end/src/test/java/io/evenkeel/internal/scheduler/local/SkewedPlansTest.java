package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.fuzz.SkewedPlan;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
    private long rolledBack;

    @Test
    @Tag("scaled")
    void fewPlans() {
        run("SkewedPlansTest#fewPlans", Scale.of(2, 6));
    }

    @Test
    @Tag("fuzz")
    void manyPlans() {
        run("SkewedPlansTest#manyPlans", Integer.getInteger("evenkeel.test.sessions", 1_000));
        assertThat(Seeds.isReplay() || (rolledBack > 0 && applied.containsKey("straggler")))
                .as("rollbacks and split stragglers")
                .isTrue();
    }

    private void run(String name, int seeds) {
        Seeds.untilCovered(name, seeds, seed -> runSession(new Random(seed)), () -> {
            assertThat(applied.keySet()).containsAll(SkewedPlan.RULES);
            assertThat(killed).isPositive();
        });
        System.out.println(name + ": " + applied + ", executors killed during a job: " + killed
                + ", stages rolled back: " + rolledBack);
    }

    private void runSession(Random random) {
        String[] settings = {
            "evenkeel.default.parallelism",
            Integer.toString(3 + random.nextInt(5)),
            "evenkeel.stage.maxConsecutiveAttempts",
            "30",
            "evenkeel.shuffle.chunkSize",
            (200 + random.nextInt(2000)) + "b",
            "evenkeel.adaptive.split.factor",
            List.of("1", "1.2", "1.8").get(random.nextInt(3)),
            "evenkeel.adaptive.split.minRecords",
            Integer.toString(random.nextInt(20)),
            "evenkeel.adaptive.split.maxParts",
            Integer.toString(2 + random.nextInt(5)),
            "evenkeel.adaptive.twoStage.minShare",
            "0.1",
            "evenkeel.stragglers.forcedRows",
            random.nextBoolean() ? "0" : "50",
            "evenkeel.adaptive.broadcast.enabled",
            Boolean.toString(random.nextInt(4) == 0),
            "evenkeel.optimizer.subpartitions",
            Integer.toString(1 + random.nextInt(3))
        };
        try (TestCluster cluster = TestCluster.of(2, 4, directory, settings)) {
            for (int query = 0; query < 8; query++) {
                SkewedPlan plan = SkewedPlan.of(cluster.session(), random);
                Dataset<Pair<Object, Long>> rows = plan.ending(random);
                if (random.nextBoolean()) {
                    plan.verify(whileOneDies(cluster, random, 35, rows::collect));
                }
                plan.verify(random.nextInt(6) == 0 ? rows.take(plan.rows().size() + 1) : rows.collect());
                if (random.nextBoolean()) { // the shuffles are written, so the loss hits the last stages
                    LongAccumulator seen = cluster.session().longAccumulator("seen");
                    Dataset<Pair<Object, Long>> counted = rows.map(row -> {
                        seen.add(1L);
                        return row;
                    });
                    boolean saves = random.nextBoolean();
                    plan.verify(
                            whileOneDies(cluster, random, 6, saves ? () -> saved(counted, plan) : counted::collect));
                    assertThat(seen.value())
                            .as(plan.steps())
                            .isEqualTo(plan.rows().size());
                }
            }
            rolledBack += cluster.events(EngineEvent.StageEnded.class)
                    .filter(ended -> ended.problem().orElse("").contains("another order"))
                    .count();
            cluster.events(EngineEvent.PlanAdapted.class)
                    .forEach(event -> applied.merge(event.rule(), 1, Integer::sum));
        }
    }

    /** Saves the rows as text, and returns those of the plan that the lines stand for. */
    private List<Pair<Object, Long>> saved(Dataset<Pair<Object, Long>> rows, SkewedPlan plan) {
        Path output = directory.resolve("output-" + UUID.randomUUID());
        rows.map(String::valueOf).saveAsTextFile(output.toString());
        Map<String, Pair<Object, Long>> byText = new HashMap<>();
        plan.rows().forEach(row -> byText.put(row.toString(), row));
        List<Pair<Object, Long>> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.toList()) {
                Files.readAllLines(file).forEach(line -> found.add(Objects.requireNonNull(byText.get(line), line)));
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** Runs a job, and kills an executor after a random number of its tasks. */
    private <T> T whileOneDies(TestCluster cluster, Random random, int maxTasks, Supplier<T> job) {
        AtomicInteger tasks = new AtomicInteger(1 + random.nextInt(maxTasks));
        int victim = random.nextInt(2);
        cluster.session().addListener(event -> {
            if (event instanceof EngineEvent.TaskEnded ended
                    && !ended.task().attempt().isSubtask()
                    && tasks.decrementAndGet() == 0) {
                cluster.kill(cluster.executors().get(victim));
                cluster.addExecutor();
            }
        });
        T result = job.get();
        killed += tasks.getAndSet(0) <= 0 ? 1 : 0;
        return result;
    }
}
