package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.JoinCondition;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.stats.TaskMetrics;
import io.evenkeel.testing.MemoryDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** With the shipped thresholds, no task handles much of a hot key, whatever follows the join and however the load arises. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HotPartitionsTest {

    private static final int ROWS = 40_000;
    private static final int KEYS = 2_000;

    @SuppressWarnings("NullAway.Init") // by start
    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir(factory = MemoryDirectory.class) Path directory) {
        cluster = TestCluster.of(1, 8, directory);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @BeforeEach
    void forget() {
        cluster.forgetEvents();
    }

    private KeyedDataset<Long, Long> hot() {
        return cluster.session().range(0, ROWS).keyBy(n -> n % 2 == 0 ? 0 : n / 2 % KEYS);
    }

    private KeyedDataset<Long, Long> keys() {
        return cluster.session().range(0, KEYS).keyBy(n -> n);
    }

    private KeyedDataset<Long, Long> joined() {
        return hot().join(keys()).mapValues(Pair::left);
    }

    private List<String> rules() {
        return cluster.events(EngineEvent.PlanAdapted.class)
                .map(EngineEvent.PlanAdapted::rule)
                .toList();
    }

    private LongStream metrics(ToLongFunction<TaskMetrics> metric) {
        return cluster.events(EngineEvent.TaskEnded.class)
                .map(EngineEvent.TaskEnded::metrics)
                .mapToLong(metric);
    }

    private void assertBalanced() {
        assertThat(metrics(TaskMetrics::shuffleRecordsRead).max().orElseThrow()).isLessThan(ROWS / 8);
        assertThat(cluster.events(EngineEvent.SkewRemains.class)).isEmpty();
        cluster.forgetEvents();
    }

    @Test
    void actionsOnSingleRowsDoNotPinPartitions() {
        Dataset<Long> values = joined().values();
        long sum = (long) ROWS * (ROWS - 1) / 2;
        values.foreach(value -> {});
        assertBalanced();
        assertThat(values.<Long>aggregate(() -> 0L, Long::sum, Long::sum)).isEqualTo(sum);
        assertBalanced();
        assertThat(values.treeReduce(Long::sum)).contains(sum);
        assertBalanced();
        assertThat(values.top(1, (Long value) -> value)).containsExactly(ROWS - 1L);
        assertBalanced();
        values.histogramWithin(value -> value, 0, ROWS);
        assertBalanced();
        assertThat(values.<Long>mapMulti((value, out) -> out.accept(value)).count())
                .isEqualTo(ROWS);
        assertBalanced();
    }

    @Test
    void aZeroThatIsNotNeutralCountsOnceForEachPartition() {
        Dataset<Long> values = joined().values();
        long expected = (long) ROWS * (ROWS - 1) / 2 + 10L * values.numPartitions();
        assertThat(values.<Long>aggregate(() -> 10L, Long::sum, Long::sum)).isEqualTo(expected);
        assertThat(values.<Long>treeAggregate(() -> 10L, Long::sum, Long::sum)).isEqualTo(expected);
        assertThat(rules()).doesNotContain("split");
        assertThat(cluster.events(EngineEvent.SkewRemains.class))
                .hasSize(2)
                .allSatisfy(remains -> assertThat(remains.reason()).contains("initial value", "not neutral"));
        cluster.forgetEvents();

        assertThat(values.<Long>aggregate(() -> 10L, Math::max, Math::max)).isEqualTo(ROWS - 1L);
        assertBalanced();
        List<Long> odd = values.<List<Long>>treeAggregate(
                ArrayList::new,
                (list, value) -> {
                    list.addAll(value % 2 == 1 ? List.of(value) : List.of());
                    return list;
                },
                (left, right) -> {
                    left.addAll(right);
                    return left;
                });
        assertThat(odd).hasSize(ROWS / 2);
        assertBalanced();
    }

    @Test
    void anAggregationShufflesOnlyPartialResultsOfTheHotPartitionAgain() {
        LongAccumulator calls = cluster.session().longAccumulator("calls");
        KeyedDataset<Long, Long> counts = joined().mapValues(value -> {
                    calls.add(1L);
                    return 1L;
                })
                .reduceByKey(Long::sum);

        assertThat(counts.collectAsMap()).hasSize(KEYS).containsEntry(0L, ROWS / 2 + ROWS / 2L / KEYS);

        assertThat(calls.value()).isEqualTo(ROWS);
        assertThat(counts.explain()).contains("in place", "reshuffle: 1 hot partition is shuffled again");
        assertThat(metrics(TaskMetrics::shuffleRecordsWritten).sum()).isBetween(ROWS + KEYS + 1L, ROWS + 2L * KEYS);
        assertBalanced();
    }

    @Test
    void aSecondJoinIsSplitWhicheverInputIsHot() {
        assertThat(joined().join(keys()).count()).isEqualTo(ROWS);
        assertBalanced();
        assertThat(keys().reduceByKey(Long::sum).fullOuterJoin(hot()).count()).isEqualTo(ROWS);
        assertThat(rules()).contains("reshuffle", "by-key");
        assertBalanced();
    }

    @Test
    void aCachedJoinIsComputedOnceInPiecesAndReadInAnyWay() {
        LongAccumulator calls = cluster.session().longAccumulator("calls");
        KeyedDataset<Long, Long> cached = joined().filter(row -> {
                    calls.add(1L);
                    return true;
                })
                .cache();

        List<Pair<Long, Long>> rows = cached.collect();
        assertBalanced();

        assertThat(cached.explain()).contains("16 of 16 in store");
        assertThat(cached.take(ROWS + 1).equals(rows)).isTrue();
        assertThat(cached.lookup(0L)).hasSize(ROWS / 2 + ROWS / 2 / KEYS);
        assertThat(cached.mapPartitions(all -> List.of(1).iterator()).count()).isEqualTo(16);
        assertThat(cached.reduceByKey(Long::sum).count()).isEqualTo(KEYS);
        assertThat(calls.value()).isEqualTo(ROWS);
    }

    @Test
    void aLocalCheckpointStoresWholePartitions() {
        assertThat(joined().localCheckpoint().count()).isEqualTo(ROWS);
        assertThat(joined().cache().localCheckpoint().count()).isEqualTo(ROWS);
    }

    @Test
    void aKeyWithFewMatchesOnTheOtherSideIsCountedThere() {
        KeyedDataset<Long, Long> left = cluster.session().range(0, ROWS).keyBy(n -> n % 41 == 0 ? -1 : n);
        KeyedDataset<Long, Long> right = cluster.session().range(0, 4 * ROWS).keyBy(n -> n % 999 == 0 ? -1 : n);
        LongAccumulator produced = cluster.session().longAccumulator("produced");

        left.join(right).foreach(row -> produced.add(1L));

        assertThat(rules()).contains("count", "by-key");
        assertThat(cluster.events(EngineEvent.TaskEnded.class).flatMap(task -> task.added().stream()))
                .allMatch(update -> update.amount() < produced.value() / 6);
    }

    /** Returns a full outer join in which half of the left rows have one key of the given length. */
    private KeyedDataset<String, Pair<Long, Long>> joinedOnLongKey(int length) {
        String hot = "x".repeat(length);
        KeyedDataset<String, Long> right = cluster.session().range(0, KEYS).keyBy(n -> n == 0 ? hot : "key " + n);
        return cluster.session()
                .range(0, 2 * KEYS)
                .keyBy(n -> n % 2 == 0 ? hot : "key " + (n % KEYS))
                .fullOuterJoin(right);
    }

    @Test
    void aLongHotKeyOfAnOuterJoinIsSplitOrReported() {
        long rows = 2 * KEYS + KEYS / 2 - 1;
        assertThat(joinedOnLongKey(600).count()).isEqualTo(rows);
        assertThat(rules()).contains("by-key");
        assertThat(metrics(TaskMetrics::shuffleBytesRead).max().orElseThrow())
                .isLessThan(metrics(TaskMetrics::shuffleBytesRead).sum() / 16);
        assertThat(cluster.events(EngineEvent.SkewRemains.class)).isEmpty();

        assertThat(joinedOnLongKey(2_100).count()).isEqualTo(rows);
        assertThat(cluster.events(EngineEvent.SkewRemains.class))
                .singleElement()
                .matches(event -> event.reason().contains("too long"));
    }

    @Test
    void aWindowThatIsNotWorthSplittingSaysSo() {
        Dataset<Long> counts = cluster.session()
                .range(0, ROWS)
                .window(n -> n % 100 < 22 ? 0 : n % KEYS)
                .select(WindowFunctions.overPartition(Aggregators.count()), (row, count) -> count);
        assertThat(counts.collect()).hasSize(ROWS);
        assertThat(cluster.events(EngineEvent.SkewRemains.class))
                .singleElement()
                .matches(event -> event.reason().contains("more work than it saves"));
    }

    @Test
    void aSingleModeratelyHotWindowIsSplit() {
        Dataset<Long> counts = cluster.session()
                .range(0, ROWS)
                .window(n -> n % 4 == 0 ? 0 : n % KEYS)
                .select(WindowFunctions.overPartition(Aggregators.count()), (row, count) -> count);
        assertThat(counts.countByValue()).isEqualTo(Map.of(ROWS / 4L, ROWS / 4L, (long) ROWS / KEYS, 3L * ROWS / 4));
        assertThat(rules()).contains("ranges");
        assertBalanced();
    }

    /** Keys 0 and 1 each have a third of the rows. */
    private static long keyOf(long time) {
        return time % 3 < 2 ? time % 3 : 2 + time % (KEYS - 2);
    }

    /** Joins each row with a version of its key. Key 0 gets a new version after each period, and the others have only one. */
    private void checkVersions(long period, JoinCondition<Long, Pair<Long, Long>> condition) {
        Dataset<Pair<Long, Long>> versions = cluster.session()
                .range(1, KEYS + ROWS / period)
                .map(n -> n < KEYS ? Pair.of(n, 0L) : Pair.of(0L, (n - KEYS) * period));
        Dataset<Long> ages = cluster.session()
                .range(0, ROWS)
                .join(
                        versions,
                        HotPartitionsTest::keyOf,
                        Pair::key,
                        condition,
                        (time, version) -> time - version.value());
        assertThat(ages.reduce(Long::sum))
                .contains(LongStream.range(0, ROWS)
                        .map(time -> keyOf(time) == 0 ? time % period : time)
                        .sum());
    }

    @Test
    void pairsThatAJoinSkipsDoNotHideTheOtherPartitions() {
        JoinCondition<Long, Pair<Long, Long>> latest = JoinCondition.asOf(time -> time, Pair::value);
        checkVersions(100, latest);
        assertBalanced();
        checkVersions(100, latest.and((time, version) -> time >= 0));
        assertBalanced();
        checkVersions(
                100,
                JoinCondition.within(
                        time -> time, Pair::value, version -> version.value() + (version.key() == 0 ? 100 : ROWS)));
        assertBalanced();
    }

    @Test
    void aLargeRightSideOfAnAsOfJoinIsReported() {
        checkVersions(2, JoinCondition.asOf(time -> time, Pair::value));
        assertThat(cluster.events(EngineEvent.SkewRemains.class))
                .singleElement()
                .matches(event -> event.reason().contains("as-of"));
    }

    @Test
    void aFullPartitionBesideAnEmptyOneIsSplit() {
        KeyedDataset<Long, Long> left = cluster.session().range(0, ROWS).keyBy(n -> 0L);
        assertThat(left.join(keys().filter(pair -> pair.key() == 0).mapToPair(pair -> pair))
                        .withPartitions(2)
                        .count())
                .isEqualTo(ROWS);
        assertBalanced();
    }

    @Test
    void wideRowsCountByTheirBytes() {
        KeyedDataset<Long, byte[]> wide = cluster.session().range(0, KEYS).mapToPair(n -> {
            byte[] bytes = new byte[n % 10 == 0 ? 10_000 : 1];
            new Random(n).nextBytes(bytes);
            return Pair.of(n % 10 == 0 ? 0 : n, bytes);
        });

        assertThat(wide.join(keys()).collect()).hasSize(KEYS);

        assertThat(metrics(TaskMetrics::shuffleBytesRead).max().orElseThrow()).isLessThan(500_000);
    }

    @Test
    void largeStatesAreFinishedInParallel() {
        KeyedDataset<Long, Double> numbers = cluster.session()
                .range(0, 3 * ROWS)
                .mapToPair(n -> Pair.of(n % 5 == 0 ? n % KEYS + 1 : 0, Math.sin((double) n)));
        double[] sorted = LongStream.range(0, 3 * ROWS)
                .filter(n -> n % 5 != 0)
                .mapToDouble(n -> Math.sin((double) n))
                .sorted()
                .toArray();
        double lower = sorted[sorted.length / 2 - 1];

        assertThat(numbers.aggregate(Aggregators.median((Double number) -> number))
                        .lookup(0L))
                .containsExactly(lower + (sorted[sorted.length / 2] - lower) / 2);

        assertThat(rules()).contains("split-state");
        assertThat(metrics(TaskMetrics::shuffleBytesRead).max().orElseThrow()).isLessThan(8L * sorted.length / 4);
    }

    @Test
    void largeStatesOfAdjacentMapsGoToDifferentSplits() {
        KeyedDataset<Long, Long> sorted = cluster.session().range(0, 4 * ROWS).keyBy(n -> n < 2 * ROWS ? 0 : n / 8);
        double[] numbers = LongStream.range(0, 2 * ROWS)
                .mapToDouble(n -> Math.sin((double) n))
                .sorted()
                .toArray();

        List<Pair<Long, Double>> medians = sorted.aggregate(Aggregators.median((Long n) -> Math.sin((double) n)))
                .collect();

        assertThat(medians)
                .hasSize(1 + ROWS / 4)
                .contains(Pair.of(0L, numbers[ROWS - 1] + (numbers[ROWS] - numbers[ROWS - 1]) / 2));
        assertThat(rules()).contains("split-state");
        assertThat(metrics(TaskMetrics::shuffleBytesRead).max().orElseThrow()).isLessThan(8L * numbers.length / 3);
    }

    @Test
    void wideRowsOfOneMapGoToDifferentSplits() {
        KeyedDataset<Long, Pair<Long, byte[]>> wide = cluster.session()
                .range(0, KEYS)
                .mapToPair(n -> {
                    byte[] bytes = new byte[n < 100 ? 20_000 : 1];
                    new Random(n).nextBytes(bytes);
                    return Pair.of(n < 100 || n % 2 == 0 ? 0 : n, Pair.of(n, bytes));
                });

        LongAccumulator bytes = cluster.session().longAccumulator("bytes");

        List<Long> joined = wide.leftOuterJoin(keys())
                .values()
                .map(pair -> {
                    bytes.add((long) pair.left().right().length);
                    return pair.left().left();
                })
                .collect();

        assertThat(joined.stream().mapToLong(n -> n).sorted().toArray())
                .isEqualTo(LongStream.range(0, KEYS).toArray());
        assertThat(cluster.events(EngineEvent.TaskEnded.class).flatMap(task -> task.added().stream()))
                .isNotEmpty()
                .allMatch(update -> update.amount() < bytes.value() / 6);
    }

    @Test
    void aSmallSideIsNotBroadcastIfAHotKeyMultiplies() {
        KeyedDataset<Long, Long> burst = cluster.session().range(0, ROWS).keyBy(n -> n < ROWS / 8 ? 0 : 1 + n % KEYS);
        KeyedDataset<Long, Long> small = cluster.session().range(0, 100).keyBy(n -> n < 20 ? 0 : n);
        LongAccumulator rows = cluster.session().longAccumulator("rows");

        burst.leftOuterJoin(small).foreach(pair -> rows.add(1L));

        assertThat(rows.value()).isEqualTo(ROWS + 19L * ROWS / 8);
        assertThat(rules()).doesNotContain("broadcast");
        assertThat(cluster.events(EngineEvent.TaskEnded.class).flatMap(task -> task.added().stream()))
                .isNotEmpty()
                .allMatch(update -> update.amount() < rows.value() / 6);
    }

    @Test
    void skewThatRemainsIsReportedWithItsReason() {
        joined().mapPartitions(rows -> rows).count();

        assertThat(cluster.events(EngineEvent.SkewRemains.class))
                .singleElement()
                .satisfies(remains -> assertThat(remains.reason())
                        .contains("mapPartitions", "depends on the partitioning of its input"));
    }

    @Test
    void uniformDataRunsNoExtraStage() {
        KeyedDataset<Long, Long> even = cluster.session().range(0, ROWS).keyBy(n -> n % KEYS);

        assertThat(even.join(keys())
                        .join(keys())
                        .aggregate(Aggregators.countDistinct())
                        .count())
                .isEqualTo(KEYS);

        assertThat(cluster.events(EngineEvent.JobStarted.class)).hasSize(1);
        assertThat(cluster.events(EngineEvent.StageStarted.class)).hasSize(4);
    }
}
