package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.TaskProblem;
import io.evenkeel.internal.plan.NaiveRunner;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.SeedTest;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random plans whose tasks are all split while they run give the oracle's results, also while executors are killed. */
@Tag("large")
class SplitPlansTest {

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @Test
    @Tag("scaled")
    void orderedPlans() throws IOException {
        ForcedSplits.check(
                "SplitPlansTest#orderedPlans", EngineSession.builder().master("local[4]"), directory, Scale.of(4, 15));
    }

    @Test
    void killedExecutors() throws IOException {
        killing("killedExecutors", 12);
    }

    @Test
    @Tag("fuzz")
    void orderedPlansAtLength() throws IOException {
        ForcedSplits.check(
                "SplitPlansTest#orderedPlansAtLength", EngineSession.builder().master("local[4]"), directory, 500);
    }

    @Test
    @Tag("fuzz")
    void killedExecutorsAtLength() throws IOException {
        killing("killedExecutorsAtLength", 300);
    }

    /** Runs a job again if it was refused because it had already returned some of the indeterminate rows that were lost. */
    private static <T> List<T> collect(Dataset<T> rows) {
        try {
            return rows.collect();
        } catch (EngineException e) {
            assertThat(e)
                    .hasMessageContaining("returns different rows (INDETERMINATE)")
                    .hasMessageNotContaining("sample for");
            return rows.collect();
        }
    }

    /** An executor dies during each plan, after a random number of task starts. Retries split at other rows. */
    private void killing(String test, int plans) throws IOException {
        OrderedPlan.writeInputs(directory);
        AtomicInteger startsBeforeKill = new AtomicInteger(-1);
        AtomicLong splits = new AtomicLong();
        AtomicLong lost = new AtomicLong();
        try (TestCluster cluster = TestCluster.of(
                        2,
                        3,
                        directory,
                        "evenkeel.default.parallelism",
                        "3",
                        "evenkeel.stragglers.forcedRows",
                        "20",
                        "evenkeel.task.maxFailures",
                        "4",
                        "evenkeel.speculation",
                        "true");
                EngineSession oracle = ForcedSplits.unsplit();
                EngineSession naive = EngineSession.builder()
                        .runners(new NaiveRunner())
                        .config("evenkeel.default.parallelism", "3")
                        .build()) {
            cluster.session().addListener(event -> {
                if (event instanceof EngineEvent.TaskStarted started
                        && !started.task().attempt().isSubtask()
                        && cluster.executors().contains(started.executor())
                        && startsBeforeKill.getAndDecrement() == 0) {
                    cluster.addExecutor();
                    cluster.kill(started.executor());
                }
            });
            SeedTest plan = seed -> {
                Random random = new Random(seed);
                startsBeforeKill.set(random.nextInt(8));
                assertThat(RandomPlan.counted(collect(RandomPlan.of(cluster.session(), seed))))
                        .isEqualTo(RandomPlan.counted(RandomPlan.of(naive, seed).collect()));
                startsBeforeKill.set(random.nextInt(3));
                // without the accumulator, which counts a cached partition again after its loss
                assertThat(OrderedPlan.run(cluster.session(), directory, seed).get(0))
                        .isEqualTo(OrderedPlan.run(oracle, directory, seed).get(0));
                splits.addAndGet(cluster.events(EngineEvent.class)
                        .filter(ForcedSplits::isSplit)
                        .count());
                lost.addAndGet(cluster.events(EngineEvent.TaskEnded.class)
                        .filter(ended -> ended.problem().orElse(null) instanceof TaskProblem.ExecutorLost)
                        .count());
                cluster.forgetEvents();
            };
            Seeds.untilCovered("SplitPlansTest#" + test, plans, plan, () -> {
                assertThat(splits).as("splits").hasValueGreaterThan(plans);
                assertThat(lost).as("lost attempts").hasPositiveValue();
            });
        }
        System.out.println(test + ": " + splits + " splits, " + lost + " attempts lost with their executor");
    }
}
