package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.scheduler.fuzz.ForcedSplits;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.internal.scheduler.fuzz.RandomTablePlan;
import io.evenkeel.testing.FieldJobs;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.SchemaRowJobs;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random plans give on Spark the rows that a naive runner gives; a few in every build, many in the suite {@code slow}. */
@Tag("integration")
class SparkPlansTest {

    @Test
    @Tag("scaled")
    void fewPlans() {
        run("fewPlans", Scale.of(5, 12));
    }

    @Test
    @Tag("slow")
    void manyPlans() {
        run("manyPlans", 1_000);
    }

    @Test
    @Tag("scaled")
    void fewPlansOnTables() {
        runOnTables("fewPlansOnTables", Scale.of(2, 5));
    }

    @Test
    @Tag("slow")
    void manyPlansOnTables() {
        runOnTables("manyPlansOnTables", 100);
    }

    private static void runOnTables(String test, int plans) {
        try (EngineSession spark = TestSpark.inThisJvm();
                EngineSession naive = TestSpark.naive()) {
            Seeds.each(
                    "SparkPlansTest#" + test,
                    plans,
                    seed -> assertThat(RandomTablePlan.counted(spark, seed, true))
                            .isEqualTo(RandomTablePlan.counted(naive, seed, false)));
        }
    }

    @Test
    void joinsAggregatesAndSortsByFields() {
        try (EngineSession session = TestSpark.inThisJvm()) {
            FieldJobs.check(session);
        }
    }

    @Test
    void rowsWithASchema(@TempDir Path directory) {
        try (EngineSession session = TestSpark.inThisJvm()) {
            Seeds.each("SparkPlansTest#rowsWithASchema", 1, seed -> SchemaRowJobs.check(session, directory, seed));
        }
    }

    @Test
    @Tag("scaled")
    void splitStragglers(@TempDir Path directory) throws IOException {
        try (JavaSparkContext context = TestSpark.context(new SparkConf(false).setMaster("local[2]"))) {
            ForcedSplits.check(
                    "SparkPlansTest#splitStragglers", TestSpark.sessionOn(context), directory, Scale.of(6, 15));
        }
    }

    private static void run(String test, int plans) {
        try (EngineSession spark = TestSpark.inThisJvm();
                EngineSession naive = TestSpark.naive()) {
            Seeds.each("SparkPlansTest#" + test, plans, seed -> {
                KeyedDataset<Object, Long> actual = RandomPlan.of(spark, seed);
                assertThat(RandomPlan.counted(actual.collect()))
                        .as(actual::explain)
                        .isEqualTo(RandomPlan.counted(RandomPlan.of(naive, seed).collect()));
            });
        }
    }
}
