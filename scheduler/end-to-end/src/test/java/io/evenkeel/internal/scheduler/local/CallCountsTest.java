package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Spliterators;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An impure function runs once per row, whichever operation follows it and whichever jobs the engine adds.
 *
 * <p>This file is long because it has a case for each operation that could call a function twice.
 */
class CallCountsTest {

    private static final int ROWS = 1_200;
    private static final AtomicLong CALLS = new AtomicLong();

    private static final ThreadLocal<Matcher> DIGITS =
            ThreadLocal.withInitial(() -> Pattern.compile("[0-9]+").matcher(""));

    record Row(long id, long group) {}

    @TempDir(factory = MemoryDirectory.class)
    Path directory;

    private TestCluster cluster;
    private EngineSession session;
    private Dataset<Row> file;

    @BeforeEach
    void start() throws IOException {
        cluster = cluster();
        session = cluster.session();
        file = csv(session, ROWS);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private TestCluster cluster(String... settings) throws IOException {
        return TestCluster.of(1, 2, Files.createTempDirectory(directory, "local"), settings);
    }

    private Dataset<Row> csv(EngineSession in, int rows) throws IOException {
        Path path = Files.writeString(
                Files.createTempFile(directory, "rows", ".csv"),
                IntStream.range(0, rows)
                        .mapToObj(i -> i + "," + (i % 2 == 0 ? 0 : i % 7))
                        .collect(Collectors.joining("\n", "id,group\n", "\n")));
        return in.csv(path.toString()).minPartitions(2).records(Row.class);
    }

    private static <T> T counted(LongAccumulator seen, T value) {
        CALLS.incrementAndGet();
        seen.add(1L);
        return value;
    }

    private static void assertCalls(SoftAssertions softly, String what, LongAccumulator seen, long rows) {
        softly.assertThat(CALLS.getAndSet(0)).as("calls: %s", what).isEqualTo(rows);
        softly.assertThat(seen.value()).as("accumulator: %s", what).isEqualTo(rows);
    }

    private Map<String, Consumer<KeyedDataset<Long, Long>>> operations() {
        KeyedDataset<Long, Long> other = session.range(0, 5).keyBy(n -> n);
        Skew fits = Skew.broadcast(Side.RIGHT, ByteSize.ofMib(8));
        Skew tooLarge = Skew.broadcast(Side.RIGHT, new ByteSize(100));
        Map<String, Consumer<KeyedDataset<Long, Long>>> all = new LinkedHashMap<>();
        all.put("count", Dataset::count);
        all.put("keys", rows -> rows.keys().distinct().count());
        all.put("values", rows -> rows.values().count());
        all.put("countByKey", KeyedDataset::countByKey);
        all.put("count aggregator", rows -> rows.aggregate(Aggregators.count()).count());
        all.put("summarize", rows -> rows.summarize(Aggregators.count()));
        all.put(
                "constant",
                rows -> rows.mapValues(value -> 1L).reduceByKey(Long::sum).count());
        all.put("foldByKey", rows -> rows.foldByKey(0L, Math::max).keys().count());
        all.put(
                "fanout",
                rows -> rows.withHotKeyFanout(3).reduceByKey(Long::sum).count());
        all.put("groupByKey", rows -> rows.groupByKey().count());
        all.put(
                "flatMapValues",
                rows -> rows.flatMapValues(value -> List.of(1, 2)).count());
        all.put("sortByKey", rows -> rows.sortByKey().withPartitions(3).count());
        all.put("sortBy", rows -> rows.sortByDescending(Pair::value).take(1));
        all.put("sort, sample", rows -> rows.sortByKey().sample(false, 0.1, 1).count());
        all.put(
                "sort within",
                rows -> rows.repartitionAndSortWithinPartitions()
                        .reduceByKey(Long::sum)
                        .count());
        all.put("partitionByRange", rows -> rows.partitionByRange().count());
        all.put("in place", rows -> rows.partitionByHash().join(other).count());
        all.put("zipWithIndex", rows -> rows.zipWithIndex().count());
        all.put("join, zipWithIndex", rows -> rows.join(other).zipWithIndex().count());
        all.put("sort, zipWithIndex", rows -> rows.sortByKey().zipWithIndex().count());
        all.put(
                "group, hint",
                rows -> rows.groupByKey()
                        .withSkew(Skew.splitKeys())
                        .semiJoin(other)
                        .count());
        all.put("cartesian, left", rows -> rows.cartesian(other).count());
        all.put("cartesian, right", rows -> other.cartesian(rows).count());
        all.put("sample", rows -> rows.sample(false, 0.01, 1).count());
        all.put("takeSample", rows -> rows.takeSample(false, 3, 1));
        all.put("sampleByKeyExact", rows -> rows.sampleByKeyExact(key -> 0.1, 1).count());
        all.put("histogram", rows -> rows.histogram(Pair::value, 4));
        all.put("lookup", rows -> rows.lookup(1L));
        all.put("keyDistribution", rows -> rows.keyDistribution(0.1));
        all.put("semiJoin", rows -> other.semiJoin(rows).count());
        all.put("antiJoin", rows -> rows.antiJoin(other).count());
        all.put("subtractByKey", rows -> other.subtractByKey(rows).count());
        all.put("cogroup", rows -> rows.cogroup(other).count());
        all.put("dropHottestKeys", rows -> rows.dropHottestKeys(1, 0.5).rows().count());
        all.put(
                "dropHottest",
                rows -> rows.withSkew(Skew.dropHottest(1)).groupByKey().count());
        all.put(
                "twoStage",
                rows -> rows.withSkew(Skew.twoStageOfHotKeys(2, 3))
                        .reduceByKey(Long::sum)
                        .count());
        all.put(
                "auto",
                rows -> rows.withSkew(Skew.auto()).reduceByKey(Long::sum).count());
        all.put(
                "splitKeys",
                rows -> rows.withSkew(Skew.splitKeys())
                        .join(other)
                        .withPartitions(3)
                        .count());
        all.put(
                "salt",
                rows -> other.withSkew(Skew.saltAndReplicate(Side.LEFT, 3))
                        .join(rows)
                        .count());
        all.put(
                "broadcast",
                rows -> other.withSkew(fits).join(rows).withPartitions(3).count());
        all.put("broadcast keys", rows -> other.withSkew(fits).semiJoin(rows).count());
        all.put(
                "abandoned broadcast",
                rows -> other.withSkew(tooLarge.then(Skew.splitKeys()))
                        .join(rows)
                        .count());
        return all;
    }

    @Test
    void functionsBeforeAnOperationRunOncePerRow() {
        SoftAssertions softly = new SoftAssertions();
        CALLS.set(0);
        operations().forEach((name, operation) -> {
            LongAccumulator keys = session.longAccumulator("keys");
            operation.accept(file.keyBy(row -> counted(keys, row.group())).mapValues(Row::id));
            assertCalls(softly, "key function, " + name, keys, ROWS);
            LongAccumulator values = session.longAccumulator("values");
            operation.accept(file.keyBy(Row::group).mapValues(row -> counted(values, row.id())));
            assertCalls(softly, "value function, " + name, values, ROWS);
            LongAccumulator rows = session.longAccumulator("rows");
            operation.accept(session.range(0, ROWS).map(n -> counted(rows, n)).keyBy(n -> n % 7));
            assertCalls(softly, "map, " + name, rows, ROWS);
        });
        softly.assertAll();
    }

    @Test
    void functionsOfAnOperationRunOncePerRow() {
        KeyedDataset<Long, Row> keyed = file.keyBy(Row::group);
        Map<String, Consumer<SerializableFunction<Row, Long>>> all = new LinkedHashMap<>();
        long last = ROWS - 1;
        all.put(
                "sortBy",
                id -> assertThat(file.sortByDescending(id).first().id()).isEqualTo(last));
        all.put("top", id -> assertThat(file.top(2, id)).extracting(Row::id).containsExactly(last, last - 1));
        all.put(
                "takeOrdered",
                id -> assertThat(file.takeOrdered(2, id)).extracting(Row::id).containsExactly(0L, 1L));
        all.put("min", id -> assertThat(file.min(id).map(Row::id)).contains(0L));
        all.put("max", id -> assertThat(file.max(id).map(Row::id)).contains(last));
        all.put(
                "histogram",
                id -> assertThat(file.histogram(id::apply, 2).counts()).containsExactly(ROWS / 2L, ROWS / 2L));
        all.put(
                "latestByKey",
                id -> assertThat(
                                keyed.latestByKey(id).withPartitions(3).values().collect())
                        .hasSize(7)
                        .contains(new Row(last, last % 7)));
        all.put(
                "sortedGroups",
                id -> assertThat(keyed.sortedGroups(id)
                                .withPartitions(3)
                                .collectAsMap()
                                .get(1L))
                        .extracting(Row::id)
                        .startsWith(1L, 15L)
                        .isSorted());
        all.put(
                "sessions",
                id -> assertThat(keyed.sessions(row -> Instant.ofEpochSecond(id.apply(row)), Duration.ofMinutes(1))
                                .countByKey())
                        .hasSize(7));
        all.put(
                "min aggregator",
                id -> assertThat(file.summarize(Aggregators.min(id))).contains(new Row(0, 0)));
        all.put(
                "max aggregator",
                id -> assertThat(keyed.aggregate(Aggregators.max(id)).lookup(last % 7))
                        .containsExactly(new Row(last, last % 7)));
        all.put(
                "top aggregator",
                id -> assertThat(file.summarize(Aggregators.top(1, id))).contains(List.of(new Row(last, last % 7))));
        all.put(
                "both",
                id -> keyed.aggregate(Aggregators.both(Aggregators.count(), Aggregators.<Row>sumLong(id::apply)))
                        .keys()
                        .count());
        all.put(
                "median",
                id -> keyed.aggregate(Aggregators.<Row>median(id::apply))
                        .sortByKey()
                        .count());
        all.put(
                "after a shuffle",
                id -> keyed.partitionByHash()
                        .mapValues(id)
                        .reduceByKey(Long::sum)
                        .sortByKey()
                        .count());
        SoftAssertions softly = new SoftAssertions();
        CALLS.set(0);
        all.forEach((name, operation) -> {
            LongAccumulator seen = session.longAccumulator(name);
            operation.accept(row -> counted(seen, row.id()));
            assertCalls(softly, name, seen, ROWS);
        });
        softly.assertAll();
    }

    @Test
    void anAutomaticBroadcastCountsOnceWhetherItIsAbandonedOrNot() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        CALLS.set(0);
        for (String threshold : List.of("1k", "1m")) {
            try (TestCluster own = cluster(
                    "evenkeel.join.broadcast.minOtherFiles", "1k", "evenkeel.skew.broadcast.threshold", threshold)) {
                LongAccumulator seen = own.session().longAccumulator("seen");
                Dataset<Row> small = csv(own.session(), 100).map(row -> counted(seen, row));
                assertThat(csv(own.session(), ROWS)
                                .keyBy(Row::id)
                                .join(small.keyBy(Row::id))
                                .count())
                        .isEqualTo(100);
                assertCalls(softly, threshold, seen, 100);
                assertThat(own.events(EngineEvent.WriterChosen.class)).hasSize(threshold.equals("1k") ? 2 : 0);
                assertThat(own.session().storage()).as("temporary caches").isEmpty();
            }
        }
        softly.assertAll();
    }

    @Test
    void aBroadcastThatExceedsAnotherLimitFallsBackAndCountsOnce() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        CALLS.set(0);
        for (String limit : List.of("evenkeel.broadcast.maxSize", "evenkeel.driver.maxResultSize")) {
            try (TestCluster own = cluster("evenkeel.join.broadcast.minOtherFiles", "1k", limit, "2k")) {
                LongAccumulator seen = own.session().longAccumulator("seen");
                KeyedDataset<Long, String> small = csv(own.session(), 100)
                        .keyBy(Row::id)
                        .mapValues(row -> counted(seen, "x".repeat(200) + row.id()));
                assertThat(csv(own.session(), ROWS)
                                .keyBy(Row::id)
                                .join(small)
                                .filter(row -> row.value().right().endsWith("x" + row.key()))
                                .count())
                        .isEqualTo(100);
                assertCalls(softly, limit, seen, 100);
                assertThat(own.events(EngineEvent.WriterChosen.class)).as(limit).hasSize(2);
                assertThat(own.session().storage()).as("temporary caches").isEmpty();
            }
        }
        softly.assertAll();
    }

    @Test
    void aRuntimeFilterThatIsTooLargeToBroadcastIsOmitted() throws IOException {
        for (String limit : List.of("1k", "1m")) {
            try (TestCluster own =
                    cluster("evenkeel.join.keyFilter.minOtherFiles", "0b", "evenkeel.broadcast.maxSize", limit)) {
                Dataset<Row> some = csv(own.session(), ROWS).filter(row -> row.id() >= 100);
                Dataset<?> joined = csv(own.session(), 2 * ROWS).keyBy(Row::id).join(some.keyBy(Row::id));
                assertThat(joined.explain().contains("AddRuntimeFilter")).isEqualTo(limit.equals("1m"));
                assertThat(joined.collect()).hasSize(ROWS - 100);
            }
        }
    }

    @Test
    void aJoinBeforeAMaterializedSortIsStillBroadcast() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        CALLS.set(0);
        try (TestCluster own = cluster("evenkeel.join.broadcast.minOtherFiles", "1k")) {
            KeyedDataset<Long, Row> small = csv(own.session(), 100).keyBy(Row::id);
            Dataset<Row> large = csv(own.session(), ROWS);
            LongAccumulator seen = own.session().longAccumulator("seen");
            Dataset<Long> sorted = large.keyBy(Row::group)
                    .join(small)
                    .map(row -> counted(seen, row.value().left().id()))
                    .sortBy(id -> id);
            assertThat(sorted.collect()).hasSize(ROWS).isSorted();
            assertThat(sorted.count()).isEqualTo(ROWS);
            assertCalls(softly, "sorted", seen, ROWS);
            assertThat(own.events(EngineEvent.WriterChosen.class))
                    .as("shuffles")
                    .hasSize(1);
            assertThat(own.session().storage()).as("temporary caches").isEmpty();

            Map<String, Consumer<KeyedDataset<Long, Pair<Row, Row>>>> all = new LinkedHashMap<>();
            all.put("cached sort", joined -> joined.sortByKey().cache().count());
            all.put("sort", joined -> joined.sortByKey().count());
            all.put("zipWithIndex", joined -> joined.zipWithIndex().count());
            all.put("hint", joined -> joined.withSkew(Skew.auto()).countByKey());
            all.put("histogram", joined -> joined.histogram(Pair::key, 2));
            all.put("explain", joined -> {
                Dataset<?> explained = joined.sortByKey();
                assertThat(explained.explain()).contains("broadcast");
                explained.count();
            });
            all.forEach((name, operation) -> {
                LongAccumulator before = own.session().longAccumulator(name);
                operation.accept(
                        large.keyBy(row -> counted(before, row.group())).join(small));
                assertCalls(softly, name, before, ROWS);
            });
        }
        softly.assertAll();
    }

    @Test
    void randomKeysAreSortedAndGrouped() {
        assertThat(file.keyBy(row -> UUID.randomUUID()).sortByKey().keys().collect())
                .hasSize(ROWS)
                .isSorted();
        assertThat(session.storage()).as("temporary caches").isEmpty();
        assertThat(file.keyBy(row -> ThreadLocalRandom.current().nextInt(8))
                        .mapValues(row -> 1L)
                        .repartitionAndSortWithinPartitions()
                        .reduceByKey(Long::sum)
                        .count())
                .isEqualTo(8);
        List<Long> indexes = file.filter(row -> ThreadLocalRandom.current().nextBoolean())
                .zipWithIndex()
                .values()
                .collect();
        assertThat(indexes).doesNotHaveDuplicates().isSorted().endsWith(indexes.size() - 1L);
    }

    @Test
    void pureInputsAreRecomputed() {
        file.filter(row -> row.id() > 5)
                .keyBy(Row::group)
                .mapValues(Row::id)
                .sortByKey()
                .zipWithIndex()
                .count();
        file.keyBy(Row::group)
                .mapValues(Row::id)
                .reduceByKey((a, b) -> a + b)
                .sortBy(Pair::value)
                .count();
        file.keyBy(Row::group)
                .aggregate(Aggregators.countDistinct())
                .sortByKey()
                .count();
        assertThat(cluster.events(EngineEvent.DatasetPersisted.class)).isEmpty();
    }

    /** A reused row that can't be serialized. */
    static final class Task {
        long id;
        final Runnable work = () -> {};
    }

    @Test
    void rowsThatCannotBeSerializedAreComputedOnce() {
        LongAccumulator seen = session.longAccumulator("seen");
        Dataset<Task> tasks = file.mapPartitions(rows -> {
            Task reused = new Task();
            return StreamSupport.stream(Spliterators.spliteratorUnknownSize(rows, 0), false)
                    .map(row -> {
                        reused.id = row.id();
                        return counted(seen, reused);
                    })
                    .iterator();
        });
        assertThat(tasks.filter(task -> task.id < 10)
                        .zipWithIndex()
                        .map(pair -> pair.key().id + "=" + pair.value())
                        .collect())
                .isEqualTo(IntStream.range(0, 10).mapToObj(i -> i + "=" + i).toList());
        SoftAssertions.assertSoftly(softly -> assertCalls(softly, "zipWithIndex", seen, ROWS));
    }

    @Test
    void aReusedObjectThatCannotBeCopiedIsNotCached() {
        LongAccumulator before = session.longAccumulator("before");
        LongAccumulator seen = session.longAccumulator("seen");
        assertThat(file.filter(row -> counted(before, true))
                        .map(row -> counted(seen, DIGITS.get().reset("n" + row.id())))
                        .zipWithIndex()
                        .filter(pair ->
                                pair.key().find() && Long.parseLong(pair.key().group()) == pair.value())
                        .count())
                .isEqualTo(ROWS);
        assertThat(List.of(before.value(), seen.value())).containsOnly((long) ROWS);
        CALLS.set(0); // failed attempts made some
    }

    @Test
    void aCacheOfOtherPairsOfTheSameInputIsNotComputed() {
        LongAccumulator seen = session.longAccumulator("seen");
        KeyedDataset<Long, Row> byGroup = file.keyBy(Row::group);
        KeyedDataset<Long, Long> otherValues =
                byGroup.mapValues(row -> 1 / (row.id() - 5)).cache();
        KeyedDataset<Long, Row> otherKeys =
                file.keyBy(row -> counted(seen, row.id())).cache();
        assertThat(byGroup.keys().collect()).hasSize(ROWS);
        assertThat(byGroup.countByKey().values().stream().mapToLong(n -> n).sum())
                .isEqualTo(ROWS);
        assertThat(file.keyBy(row -> 0).values().collect()).hasSize(ROWS);
        assertThat(seen.value()).isZero();
        otherValues.unpersist();
        otherKeys.unpersist();
    }

    @Test
    void explainAndAnActionWithAnotherPlanComputeABroadcastSideOnce() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        int small = 7;
        try (TestCluster own = cluster("evenkeel.join.broadcast.minOtherFiles", "1k")) {
            KeyedDataset<Long, Row> large = csv(own.session(), ROWS).keyBy(Row::group);
            Map<String, Consumer<Dataset<?>>> all = new LinkedHashMap<>();
            all.put("collect", joined -> assertThat(joined.collect()).hasSize(ROWS));
            all.put("count", joined -> {
                joined.explain(); // it needs more columns than count() would have fetched
                assertThat(joined.count()).isEqualTo(ROWS);
            });
            all.put("take", joined -> assertThat(joined.take(2 * ROWS)).hasSize(ROWS));
            all.put("foreach", joined -> joined.foreach(row -> {}));
            all.put("cache", joined -> {
                assertThat(joined.cache().count()).isEqualTo(ROWS);
                assertThat(joined.collect()).hasSize(ROWS);
                joined.unpersist();
            });
            all.put("localCheckpoint", joined -> {
                Dataset<?> stored = joined.localCheckpoint();
                assertThat(stored.count()).isEqualTo(ROWS);
                stored.unpersist();
            });
            all.put(
                    "write",
                    joined -> joined.saveAsTextFile(
                            directory.resolve(UUID.randomUUID().toString()).toString()));
            for (Map.Entry<String, Consumer<Dataset<?>>> action : all.entrySet()) {
                for (boolean explainsFirst : List.of(true, false)) {
                    LongAccumulator seen = own.session().longAccumulator("seen");
                    Dataset<?> joined = large.join(csv(own.session(), small).keyBy(row -> counted(seen, row.id())));
                    if (explainsFirst) {
                        assertThat(joined.explain()).contains("side broadcast");
                    }
                    action.getValue().accept(joined);
                    assertThat(joined.explain()).contains("join");
                    assertCalls(softly, action.getKey() + ", explains first: " + explainsFirst, seen, small);
                    softly.assertThat(own.session().storage())
                            .as("copies after %s", action.getKey())
                            .hasSizeLessThan(2);
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void aFunctionThatCanThrowIsNotSkipped() {
        for (Dataset<Row> rows : List.of(file, session.range(0, ROWS).map(n -> new Row(n, n % 7)))) {
            KeyedDataset<Long, Long> failingValue = rows.keyBy(Row::group).mapValues(row -> 1 / (row.id() - 900));
            KeyedDataset<Long, Row> failingKey = rows.keyBy(row -> 1 / (row.id() - 900));
            List<Runnable> actions = List.of(
                    () -> failingValue.keys().count(),
                    () -> failingValue.countByKey(),
                    () -> rows.keyBy(Row::id).semiJoin(failingValue).count(),
                    () -> failingKey.values().count());
            for (int i = 0; i < actions.size(); i++) {
                assertThatThrownBy(actions.get(i)::run, "action %d", i).hasMessageContaining("by zero");
            }
        }
    }

    @Test
    void aCartesianProductStillCopiesItsInputAfterAFailedAction() {
        CALLS.set(-1_000);
        Dataset<Long> numbered = session.range(0, 10).map(n -> {
            long call = CALLS.incrementAndGet();
            if (call < 0) {
                throw new IllegalStateException("the service is down");
            }
            return call;
        });
        Dataset<Pair<Long, Long>> pairs = numbered.cartesian(session.range(0, 4).repartition(4));
        assertThatThrownBy(pairs::count).hasStackTraceContaining("the service is down");
        CALLS.set(0);

        assertThat(pairs.collect().stream().map(Pair::key).distinct()).hasSize(10);
    }
}
