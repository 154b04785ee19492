package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.fuzz.ForcedSplits;
import io.evenkeel.internal.scheduler.fuzz.SkewedPlan;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.SeedTest;
import io.evenkeel.testing.Seeds;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.spark.SparkConf;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chains of joins, aggregations and caches on hot keys return the rows of an oracle on Spark, also when map outputs are lost. */
@Tag("integration")
class SparkSkewedPlansTest {

    @Test
    @Tag("scaled")
    void fewPlans() {
        run("fewPlans", Scale.of(8, 20));
    }

    @Test
    @Tag("slow")
    void manyPlans() {
        run("manyPlans", 1_000);
    }

    /** Every task is split while it runs, some attempts fail, and maps are lost during the jobs. */
    @Test
    @Tag("faults")
    void plansWithSplitTasksAndFaults() {
        SparkConf conf = new SparkConf(false)
                .setMaster("local[3,4]")
                .set("spark.default.parallelism", "8")
                .set("spark.stage.maxConsecutiveAttempts", "10");
        AtomicInteger losses = new AtomicInteger();
        AtomicInteger splits = new AtomicInteger();
        try (JavaSparkContext context = TestSpark.context(conf);
                EngineSession spark = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                        .config("evenkeel.default.parallelism", "4")
                        .config("evenkeel.adaptive.split.maxParts", "3")
                        .config("evenkeel.adaptive.twoStage.minShare", "0.1")
                        .config("evenkeel.stragglers.forcedRows", "40")
                        .listener(event -> splits.addAndGet(ForcedSplits.isSplit(event) ? 1 : 0))
                        .build()) {
            Seeds.each("SparkSkewedPlansTest#plansWithSplitTasksAndFaults", 60, seed -> {
                Random random = new Random(seed);
                try (LostMaps lost = new LostMaps(context, seed, () -> {})) {
                    SkewedPlan plan = SkewedPlan.of(spark, random);
                    plan.verify(plan.ending(random).map(row -> failOnce(row)).collect());
                    losses.addAndGet(lost.count());
                }
            });
        }
        assertThat(Seeds.isReplay() || (losses.get() > 0 && splits.get() > 0))
                .as("losses and splits")
                .isTrue();
    }

    private static Pair<Object, Long> failOnce(Pair<Object, Long> row) {
        TaskContext task = TaskContext.get();
        if (task.partitionId() == 1 && task.attemptNumber() == 0 && row.value() % 5 == 0) {
            throw new IllegalStateException("injected");
        }
        return row;
    }

    private static void run(String test, int plans) {
        Set<String> applied = ConcurrentHashMap.newKeySet();
        SparkConf conf = new SparkConf(false).setMaster("local[2]").set("spark.default.parallelism", "8");
        try (JavaSparkContext context = TestSpark.context(conf);
                EngineSession spark = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                        .config("evenkeel.default.parallelism", "4")
                        .config("evenkeel.adaptive.split.maxParts", "3")
                        .config("evenkeel.adaptive.twoStage.minShare", "0.1")
                        .build()) {
            spark.addListener(event -> {
                if (event instanceof EngineEvent.PlanAdapted adapted) {
                    applied.add(adapted.rule());
                }
            });
            SeedTest onePlan = seed -> {
                Random random = new Random(seed);
                int firstShuffle = context.sc().newShuffleId();
                SkewedPlan plan = SkewedPlan.of(spark, random);
                Dataset<Pair<Object, Long>> rows = plan.ending(random);
                plan.verify(rows.collect());
                if (random.nextInt(4) == 0) {
                    LostMaps.after(context, firstShuffle, 0);
                    plan.verify(rows.collect());
                }
            };
            Seeds.untilCovered(
                    "SparkSkewedPlansTest#" + test,
                    plans,
                    onePlan,
                    () -> assertThat(applied).containsAll(SkewedPlan.RULES));
        }
    }
}
