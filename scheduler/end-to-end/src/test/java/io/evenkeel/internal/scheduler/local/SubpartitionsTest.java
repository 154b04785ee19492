package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reducers that process subpartitions in turn return the same rows in the same partitions, with less memory. */
@Tag("large")
final class SubpartitionsTest {

    private static final long ROWS = 120_000;
    private static final long KEYS = 50_000;
    private static final ExecutorSize SMALL = new ExecutorSize(1, 2, ByteSize.ofMib(64));

    @TempDir
    private Path directory;

    private TestCluster cluster(ExecutorSize size, int subpartitions) {
        return TestCluster.of(
                size,
                directory,
                "evenkeel.memory.fraction",
                "0.15",
                "evenkeel.default.parallelism",
                "2",
                "evenkeel.optimizer.excludedRules",
                "CollectSmallSort,BroadcastSmallSide",
                "evenkeel.optimizer.subpartitions",
                Integer.toString(subpartitions));
    }

    private static String keyOf(long id) {
        return "customer number " + id * 7_919 % KEYS;
    }

    private static KeyedDataset<String, Long> ids(EngineSession session, long from, long to) {
        return session.range(from, to).keyBy(SubpartitionsTest::keyOf);
    }

    private static Map<String, List<Long>> groups(long from, long to) {
        return LongStream.range(from, to).boxed().collect(Collectors.groupingBy(SubpartitionsTest::keyOf));
    }

    private static List<Long> list(Iterable<Long> values) {
        List<Long> list = new ArrayList<>();
        values.forEach(list::add);
        return list;
    }

    /** Fails if a key occurs twice. */
    private static <V> Map<String, V> byKey(Dataset<Pair<String, V>> rows) {
        return rows.collect().stream().collect(Collectors.toMap(Pair::key, Pair::value));
    }

    private static <V> Map<String, V> expected(Function<List<Long>, V> function) {
        Map<String, V> results = new HashMap<>();
        groups(0, ROWS).forEach((key, values) -> results.put(key, function.apply(values)));
        return results;
    }

    /** Checks a job with and without subpartitions. Only the latter does not fit into memory. */
    private <R> void check(Function<EngineSession, R> job, R expected) {
        for (int subpartitions : new int[] {1, 32}) {
            try (TestCluster cluster = cluster(SMALL, subpartitions)) {
                assertThat(job.apply(cluster.session()).equals(expected)).isTrue();
                assertThat(reducersSpilled(cluster)).isEqualTo(subpartitions == 1);
            }
        }
    }

    private static boolean reducersSpilled(TestCluster cluster) {
        return cluster.events(EngineEvent.TaskEnded.class)
                .map(EngineEvent.TaskEnded::metrics)
                .anyMatch(metrics -> metrics.shuffleRecordsRead() > 0 && metrics.spills() > 0);
    }

    @Test
    void groupsKeepTheOrderOfTheirValues() {
        check(session -> byKey(ids(session, 0, ROWS).groupByKey().mapValues(SubpartitionsTest::list)), groups(0, ROWS));
    }

    @Test
    void aCogroupHasTheKeysOfBothSides() {
        Map<String, List<Long>> others = groups(0, 100);
        Map<String, List<List<Long>>> expected = new HashMap<>();
        groups(0, ROWS).forEach((key, all) -> expected.put(key, List.of(others.getOrDefault(key, List.of()), all)));

        check(
                session -> byKey(ids(session, 0, 100)
                        .cogroup(ids(session, 0, ROWS))
                        .mapValues(both -> List.of(list(both.first()), list(both.second())))),
                expected);
    }

    @Test
    void statesAreMergedInTheOrderOfTheMaps() {
        check(
                session -> byKey(ids(session, 0, ROWS).reduceByKey((earlier, later) -> later)),
                expected(values -> values.get(values.size() - 1)));
    }

    @Test
    void aWindowNumbersTheRowsOfEachKey() {
        check(
                session -> Set.copyOf(session.range(0, ROWS)
                        .window(SubpartitionsTest::keyOf, Ordering.ascending((Long id) -> id))
                        .select(WindowFunctions.rowNumber(), Pair::of)
                        .collect()),
                LongStream.range(0, ROWS)
                        .mapToObj(id -> Pair.of(id, id / KEYS + 1))
                        .collect(Collectors.toSet()));
    }

    /** Adds the rows of a full outer join for an id, whose key is null for every hundredth. */
    private static void addJoined(long id, boolean isLeft, boolean isRight, List<String> rows) {
        if (isLeft && isRight && id % 100 != 0) {
            rows.add(id + "=" + id);
        } else {
            rows.addAll(isLeft ? List.of(id + "=null") : List.of());
            rows.addAll(isRight ? List.of("null=" + id) : List.of());
        }
    }

    @Test
    @SuppressWarnings("NullAway") // keys and unmatched sides are null
    void anOuterJoinKeepsUnmatchedRowsAndNullKeys() {
        List<String> expected = new ArrayList<>();
        for (long id = 0; id < ROWS * 3 / 2; id++) {
            addJoined(id, id < ROWS, id >= ROWS / 2, expected);
        }
        expected.sort(null);

        SerializableFunction<Long, String> key = id -> id % 100 == 0 ? null : "order number " + id;
        check(
                session -> session
                        .range(0, ROWS)
                        .fullOuterJoin(
                                session.range(ROWS / 2, ROWS * 3 / 2), key, key, (left, right) -> left + "=" + right)
                        .collect()
                        .stream()
                        .sorted()
                        .toList(),
                expected);
    }

    /** Its right side is partitioned by an aggregation, and has a null key. */
    @SuppressWarnings("NullAway") // keys and unmatched sides are null
    private static Dataset<String> joinedInPlace(EngineSession session) {
        KeyedDataset<String, Long> left = session.range(0, ROWS).keyBy(id -> "order number " + id);
        KeyedDataset<String, Long> right = session.range(ROWS - 20_000, ROWS + 20_000)
                .keyBy(id -> id % 100 == 0 ? null : "order number " + id)
                .reduceByKey(Math::min);
        return left.fullOuterJoin(right).values().map(both -> both.left() + "=" + both.right());
    }

    @Test
    void aJoinInPlaceDividesItsLocalSideLikeItsShuffledOne() {
        List<String> expected = new ArrayList<>();
        for (long id = 0; id < ROWS + 20_000; id++) {
            addJoined(id, id < ROWS, id == ROWS - 20_000 || (id > ROWS - 20_000 && id % 100 != 0), expected);
        }
        try (TestCluster cluster = cluster(SMALL, 32)) {
            Dataset<String> joined = joinedInPlace(cluster.session());

            assertThat(joined.explain()).contains("in place", "in 32 subpartitions for each reducer");
            assertThat(joined.collect().stream()
                            .sorted()
                            .toList()
                            .equals(expected.stream().sorted().toList()))
                    .isTrue();
            assertThat(joined.take(3)).hasSize(3); // leaks the unread subpartitions unless the join frees them
        }
    }

    /** The filtered side is shuffled by a job of its own, which reads fewer files than that of the join. */
    @Test
    void aJoinWithARuntimeFilterIsDividedUnlessItsPartitionsAreVisible() throws IOException {
        Files.write(directory.resolve("few"), padded(17_000));
        Files.write(directory.resolve("many"), padded(20_000));

        long undivided = peakOfFilteredJoin(1, false);

        assertThat(peakOfFilteredJoin(0, false)).isLessThan(undivided * 9 / 10);
        assertThat(peakOfFilteredJoin(0, true)).isGreaterThan(undivided * 9 / 10);
    }

    /** Returns the most memory that a task of the join has held. */
    private long peakOfFilteredJoin(int subpartitions, boolean arePartitionsVisible) {
        try (TestCluster cluster = TestCluster.of(
                1,
                2,
                directory,
                "evenkeel.optimizer.subpartitions",
                Integer.toString(subpartitions),
                "evenkeel.join.keyFilter.minOtherFiles",
                "1m",
                "evenkeel.optimizer.excludedRules",
                "BroadcastSmallSide")) {
            SerializableFunction<String, Long> number = line -> Long.valueOf(line.trim());
            Dataset<Long> joined = cluster.session()
                    .textFile(directory.resolve("few").toString())
                    .filter(line -> !line.endsWith("0"))
                    .keyBy(number)
                    .join(cluster.session()
                            .textFile(directory.resolve("many").toString())
                            .keyBy(number))
                    .withPartitions(2)
                    .map(row -> row.value().left().equals(row.value().right()) ? row.key() : -1);

            List<Long> keys = new ArrayList<>();
            (arePartitionsVisible ? joined.toLocalIterator() : joined.collect().iterator()).forEachRemaining(keys::add);

            assertThat(keys.stream().sorted().toList())
                    .isEqualTo(LongStream.range(0, 17_000)
                            .filter(id -> id % 10 != 0)
                            .boxed()
                            .toList());
            assertThat(cluster.events(EngineEvent.JobStarted.class))
                    .anyMatch(job -> job.description().startsWith("build Bloom filter"));
            return cluster.events(EngineEvent.TaskEnded.class)
                    .map(EngineEvent.TaskEnded::metrics)
                    .filter(metrics -> metrics.shuffleRecordsRead() > 0)
                    .mapToLong(metrics -> metrics.peakExecutionBytes())
                    .max()
                    .orElseThrow();
        }
    }

    /** Returns numbers in lines of 1 KB. */
    private static List<String> padded(int count) {
        return LongStream.range(0, count).mapToObj(id -> " ".repeat(1_020) + id).toList();
    }

    @Test
    void anUpsertDoesNotSpill() {
        check(
                session -> session.range(0, ROWS)
                        .keyBy(id -> "customer number " + id)
                        .join(ids(session, 0, ROWS).reduceByKey(Math::min))
                        .values()
                        .map(both -> both.left() + both.right())
                        .reduce(Long::sum)
                        .orElseThrow(),
                KEYS * (KEYS - 1));
    }

    private static List<List<String>> keysByPartition(TestCluster cluster) {
        Dataset<String> keys = ids(cluster.session(), 0, ROWS).groupByKey().keys();
        keys.count(); // an action that depends on partition numbers would plan no subpartitions
        return keys.<List<String>>mapPartitions(all -> {
                    List<String> list = new ArrayList<>();
                    all.forEachRemaining(list::add);
                    return List.of(list).iterator();
                })
                .collect();
    }

    @Test
    void keysStayInTheirPartitionsInAnOrderThatDoesNotDependOnMemory() {
        try (TestCluster whole = cluster(SMALL, 1);
                TestCluster spilling = cluster(SMALL, 2);
                TestCluster roomy = cluster(new ExecutorSize(1, 2, TestCluster.PLENTY), 32)) {
            List<List<String>> divided = keysByPartition(roomy);
            List<List<String>> undivided = keysByPartition(whole);

            assertThat(divided.equals(keysByPartition(spilling))).isTrue();
            assertThat(reducersSpilled(spilling)).isTrue();
            assertThat(divided.equals(undivided)).isFalse();
            for (int partition = 0; partition < 2; partition++) {
                assertThat(Set.copyOf(divided.get(partition)).equals(Set.copyOf(undivided.get(partition))))
                        .isTrue();
            }
        }
    }

    /** Asserts that a rule splits a partition, and that the rows are in the order of unsplit tasks. */
    private static <T> void checkSplit(Dataset<T> rows, String rule) {
        Dataset<T> shuffled =
                rows.keyBy(row -> 0).partitionByHash().withPartitions(1).values();
        List<T> split = shuffled.collect();

        assertThat(shuffled.explain()).containsPattern(rule);
        assertThat(split.equals(rows.mapPartitions(all -> all).collect())).isTrue();
    }

    @Test
    void aHotPartitionKeepsItsOrderWhenItIsSplit() {
        try (TestCluster cluster = TestCluster.of(
                1,
                8,
                directory,
                "evenkeel.default.parallelism",
                "2",
                "evenkeel.adaptive.split.minRecords",
                "100",
                "evenkeel.adaptive.split.minSize",
                "1k",
                "evenkeel.adaptive.cores",
                "8",
                "evenkeel.optimizer.subpartitions",
                "4")) {
            Dataset<Long> ids = cluster.session().range(0, 5_000);
            SerializableFunction<Long, Long> oneHot = id -> id % 10 == 0 ? id : 1;
            SerializableFunction<Long, Long> manyHot = id -> id % 10 == 0 ? id : id % 10;

            checkSplit(ids.keyBy(oneHot).groupByKey().mapValues(SubpartitionsTest::list), "hot groups: .*isolate");
            checkSplit(
                    ids.keyBy(manyHot).sortedGroups(id -> -id).mapValues(SubpartitionsTest::list),
                    "hot groups: .*splits first");
            checkSplit(
                    ids.window(oneHot, Ordering.descending((Long id) -> id))
                            .select(WindowFunctions.rowNumber(), Pair::of),
                    "ranges: partition");
        }
    }

    @Test
    void aReduceFunctionThatFailsInAnySubpartitionIsTheCause() {
        try (TestCluster cluster = cluster(SMALL, 32)) {
            for (long bad : new long[] {4_711, 4_712, 4_713}) {
                // The two rows of a key come from different map tasks.
                Dataset<Pair<Long, Long>> sums = cluster.session()
                        .range(0, 2 * KEYS)
                        .keyBy(id -> id % KEYS)
                        .reduceByKey((one, other) -> {
                            if (one == bad) {
                                throw new SQLException("cannot add " + other);
                            }
                            return one + other;
                        });

                assertThatThrownBy(sums::collect).hasCauseInstanceOf(SQLException.class);
            }
        }
    }

    @Test
    void aLongStringIsMergedBeforeTheNextOperatorTakesTheMemory() {
        try (TestCluster cluster = cluster(new ExecutorSize(1, 2, ByteSize.ofMib(300)), 16)) {
            long length = cluster.session()
                    .range(0, 300_000)
                    .keyBy(id -> id % 5_000 == 0 ? 0 : id)
                    .mapValues(id -> id % 5_000 == 0 ? "x".repeat(30_000) : "v")
                    .reduceByKey(String::concat)
                    .mapToPair(row ->
                            Pair.of("key " + row.key(), (long) row.value().length()))
                    .reduceByKey(Long::sum)
                    .values()
                    .reduce(Long::sum)
                    .orElseThrow();

            assertThat(length).isEqualTo(300_000 - 60 + 60 * 30_000);
        }
    }
}
