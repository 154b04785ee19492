package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Loses shuffle output of sums that are rounded differently when they are recomputed, before operations that distribute rows
 * by their values (SPARK-51756).
 */
@Tag("integration")
class RecomputedValuesTest {
    private static final List<Long> KEYS = LongStream.range(0, 1_200).boxed().toList();
    private static final int PARTITIONS = 4;
    private static final AtomicLong ROUNDING = new AtomicLong();
    private static final AtomicInteger ROWS_BEFORE_LOSS = new AtomicInteger();
    private static final Queue<Long> WRITTEN = new ConcurrentLinkedQueue<>();

    private static JavaSparkContext context;
    private static EngineSession session;

    enum Distribution {
        WINDOW,
        SORTED_GROUPS,
        REPARTITION,
        SALTED_JOIN
    }

    @BeforeAll
    static void start() {
        context = TestSpark.context(new SparkConf(false).setMaster("local[1]").set("spark.default.parallelism", "8"));
        session = TestSpark.withEagerSkewRules(TestSpark.sessionOn(context))
                .config("evenkeel.default.parallelism", Integer.toString(PARTITIONS))
                .build();
    }

    @AfterAll
    static void stop() {
        session.close();
        context.close();
    }

    private static Dataset<Long> keys(Distribution distribution) {
        Dataset<Pair<Double, Long>> sums = session.range(0, KEYS.size())
                .mapToPair(key -> Pair.of(key, 0.1 + Math.ulp(0.1) * (key * ROUNDING.get() % 5)))
                .reduceByKey(Double::sum)
                .map(sum -> Pair.of(sum.value(), sum.key()));
        return switch (distribution) {
            case WINDOW ->
                sums.window(sum -> "all")
                        .select(WindowFunctions.overPartition(Aggregators.count()), (sum, count) -> sum.value());
            case SORTED_GROUPS ->
                sums.keyBy(sum -> "all")
                        .sortedGroups((Pair<Double, Long> sum) -> sum.key() + sum.value() % 7)
                        .values()
                        .flatMap(group -> group)
                        .map(Pair::value);
            case SALTED_JOIN ->
                sums.keyBy(sum -> "all")
                        .withSkew(Skew.saltAndReplicate(SkewStep.Side.LEFT, 8))
                        .join(session.of(List.of("all")).keyBy(key -> key))
                        .values()
                        .map(match -> match.left().value());
            case REPARTITION -> sums.repartition(PARTITIONS).map(Pair::value);
        };
    }

    private static void hasAllKeys(List<? extends Long> keys) {
        long distinct = keys.stream().distinct().count();
        assertThat(List.of(keys.size() - distinct, KEYS.size() - distinct))
                .as("duplicate and missing keys")
                .containsOnly(0L);
    }

    private static void loseMapsAfter(int shuffle, long rounding) {
        ROUNDING.addAndGet(rounding);
        LostMaps.after(context, shuffle, 0);
    }

    /** Loses maps while the first task reads the keys, after it has fetched them. */
    private static Dataset<Long> losingWhileRead(Distribution distribution, long rounding) {
        int before = context.sc().newShuffleId();
        ROWS_BEFORE_LOSS.set(10);
        return keys(distribution).map(key -> {
            if (ROWS_BEFORE_LOSS.decrementAndGet() == 0) {
                loseMapsAfter(before, rounding);
            }
            return key;
        });
    }

    @ParameterizedTest
    @EnumSource
    void aLossBetweenJobsChangesNoKey(Distribution distribution) {
        int before = context.sc().newShuffleId();
        Dataset<Long> keys = keys(distribution);
        assertThat(keys.collect()).satisfies(RecomputedValuesTest::hasAllKeys);
        assertThat(keys.explain())
                .containsAnyOf("  ranges: partition", "  hot groups: partition", "round-robin", "salt");
        loseMapsAfter(before, 1);
        assertThat(keys.collect()).satisfies(RecomputedValuesTest::hasAllKeys);
    }

    @ParameterizedTest
    @EnumSource(names = {"WINDOW", "REPARTITION", "SALTED_JOIN"})
    void aLossInAMapStageChangesNoKey(Distribution distribution) {
        assertThat(losingWhileRead(distribution, 1)
                        .keyBy(key -> key)
                        .partitionByHash()
                        .values()
                        .collect())
                .satisfies(RecomputedValuesTest::hasAllKeys);
    }

    @ParameterizedTest
    @EnumSource(names = {"WINDOW", "REPARTITION", "SALTED_JOIN"})
    void aLossAfterAResultFailsTheJobOnlyIfValuesHaveChanged(Distribution distribution) {
        assertThat(losingWhileRead(distribution, 0).collect()).satisfies(RecomputedValuesTest::hasAllKeys);
        Dataset<Long> changing = losingWhileRead(distribution, 1);
        WRITTEN.clear();
        assertThatThrownBy(() -> changing.foreach(key -> WRITTEN.add(key)))
                .hasMessageContaining("shuffle output was lost");
        assertThat(WRITTEN)
                .as("no task has run on the new rows")
                .doesNotHaveDuplicates()
                .hasSizeLessThan(KEYS.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatAreKeyedByTheirSumsStayComplete(boolean combines) {
        int before = context.sc().newShuffleId();
        KeyedDataset<Double, Pair<Long, Double>> bySum = session.range(0, KEYS.size())
                .mapToPair(key -> Pair.of(key, key + 1 + Math.ulp(key + 1.0) * ROUNDING.get()))
                .reduceByKey(Double::sum)
                .keyBy(Pair::value);
        Dataset<Long> keys = (combines ? bySum.reduceByKey((first, second) -> first) : bySum.partitionByHash())
                .values()
                .keyBy(Pair::key)
                .partitionByHash()
                .keys();
        assertThat(keys.collect()).satisfies(RecomputedValuesTest::hasAllKeys);
        loseMapsAfter(before, 1);
        assertThat(keys.collect()).satisfies(RecomputedValuesTest::hasAllKeys);
    }

    @Test
    void anIteratorFailsOnlyIfValuesHaveChanged() {
        List<Long> read = new ArrayList<>();
        losingAfterFirstRow(0, read).forEachRemaining(read::add);
        hasAllKeys(read);
        assertThatThrownBy(() -> losingAfterFirstRow(1, read).forEachRemaining(read::add))
                .hasMessageContaining("shuffle output was lost");
    }

    private static Iterator<Long> losingAfterFirstRow(long rounding, List<Long> read) {
        int before = context.sc().newShuffleId();
        Iterator<Long> keys = keys(Distribution.REPARTITION).toLocalIterator();
        read.add(keys.next());
        loseMapsAfter(before, rounding);
        return keys;
    }
}
