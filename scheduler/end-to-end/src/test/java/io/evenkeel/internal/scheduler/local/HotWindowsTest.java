package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Frame;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.scheduler.local.WindowOracle.Item;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hot keys of windows, sessions and groups are split, and give the same rows as in one task. */
@SuppressWarnings("NullAway") // keys may be null
@Tag("large")
final class HotWindowsTest {
    private static final int ROWS = 4_000;

    private static TestCluster cluster;
    private static EngineSession session;

    @TempDir(factory = MemoryDirectory.class)
    private static Path directory;

    private static TestCluster splitting(int executors) {
        return TestCluster.of(
                executors,
                16 / executors,
                directory,
                "evenkeel.adaptive.split.minRecords",
                "100",
                "evenkeel.adaptive.split.minSize",
                "1k",
                "evenkeel.adaptive.cores",
                "16");
    }

    @BeforeAll
    static void start() {
        cluster = splitting(1);
        session = cluster.session();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Collects the rows, and asserts that a rule has split a partition. */
    private static <T> List<T> collect(Dataset<T> rows, String rule) {
        List<T> collected = rows.collect();
        assertThat(rows.explain()).contains("  " + rule + ": partition");
        return collected;
    }

    private static void checkRandomWindow(long seed, int rows) {
        WindowOracle oracle = new WindowOracle(new Random(seed), rows);
        assertThat(WindowOracle.byId(collect(oracle.select(session.of(oracle.items)), "ranges")))
                .as("%s", oracle)
                .isEqualTo(oracle.expected());
    }

    @Test
    void randomWindowsAgreeWithPlainJava() {
        Seeds.each("HotWindowsTest#randomWindowsAgreeWithPlainJava", 5, seed -> checkRandomWindow(seed, ROWS));
    }

    @Test
    @Tag("fuzz")
    void manyRandomWindowsAgreeWithPlainJava() {
        Seeds.each(
                "HotWindowsTest#manyRandomWindowsAgreeWithPlainJava",
                80,
                seed -> checkRandomWindow(seed, seed % 8 == 0 ? 100_000 : ROWS));
    }

    private static Dataset<Item> unordered(EngineSession session, List<Item> items) {
        return session.of(items)
                .keyBy(Item::id)
                .reduceByKey((first, second) -> first)
                .values();
    }

    @Test
    void unorderedInputGivesTheSameRowsForAnyNumberOfSlots() {
        try (TestCluster single = TestCluster.of(1, 1, directory)) {
            Seeds.each("HotWindowsTest#unorderedInputGivesTheSameRowsForAnyNumberOfSlots", 2, seed -> {
                WindowOracle oracle = new WindowOracle(new Random(seed), ROWS);
                assertThat(WindowOracle.byId(collect(oracle.select(unordered(session, oracle.items)), "ranges")))
                        .as("%s", oracle)
                        .isEqualTo(WindowOracle.byId(oracle.select(unordered(single.session(), oracle.items))
                                .collect()));
            });
        }
    }

    @Test
    void aLostExecutorChangesNoRow() {
        try (TestCluster losing = splitting(4)) {
            WindowOracle oracle = new WindowOracle(new Random(1), ROWS);
            Dataset<List<@Nullable Object>> rows = oracle.select(unordered(losing.session(), oracle.items));
            List<List<@Nullable Object>> before = WindowOracle.byId(collect(rows, "ranges"));
            for (ExecutorId executor : losing.executors().subList(0, 2)) {
                losing.kill(executor);
                assertThat(WindowOracle.byId(rows.collect())).isEqualTo(before);
            }
        }
    }

    @Test
    void noStateIsBuiltOfManyMoreRowsThanAFrameHas() {
        Aggregator<Long, Integer> upToTen = Aggregator.of(
                row -> 1, (count, row) -> atMostTen(count + 1), (one, other) -> atMostTen(one + other), count -> count);
        for (Frame frame : List.of(Frame.rowsBetween(-2, 0), Frame.rangeBetween(-2, 0))) {
            Dataset<Integer> counts = session.range(0, ROWS)
                    .window(Ordering.<Long>ascending(row -> row))
                    .select(WindowFunctions.over(upToTen, frame), (row, count) -> count);
            assertThat(collect(counts, "ranges").stream()
                            .mapToInt(count -> count)
                            .sum())
                    .isEqualTo(3 * ROWS - 3);
        }
    }

    private static int atMostTen(int count) {
        assertThat(count).isLessThanOrEqualTo(10);
        return count;
    }

    @Test
    void sessionsContinueAcrossRanges() {
        for (long gap : new long[] {0, 4, 30, 100_000}) {
            List<Long> times = new Random(gap).longs(ROWS, 0, 20_000).boxed().toList();
            Map<Pair<String, Instant>, Long> expected = new HashMap<>();
            long start = 0;
            long last = Long.MIN_VALUE;
            for (long time : times.stream().sorted().toList()) {
                start = time > last + gap ? time : start;
                last = time;
                expected.merge(Pair.of("hot", Instant.ofEpochSecond(start)), 1L, Long::sum);
            }
            Dataset<Pair<String, Instant>> sessions = session.of(times)
                    .keyBy(time -> "hot")
                    .sessions(Instant::ofEpochSecond, Duration.ofSeconds(gap))
                    .keys();
            assertThat(collect(sessions, "ranges").stream()
                            .collect(Collectors.groupingBy(key -> key, Collectors.counting())))
                    .isEqualTo(expected);
        }
    }

    /** Reads the values three times, the last two at once. */
    private static List<Integer> ids(Iterable<Item> values) {
        List<Integer> ids = new ArrayList<>();
        values.forEach(item -> ids.add(item.id()));
        Iterator<Item> again = values.iterator();
        for (Item item : values) {
            assertThat(again.next().id()).isEqualTo(item.id());
        }
        assertThat(again.hasNext()).isFalse();
        return ids;
    }

    private static List<Integer> idsOf(List<Item> items, @Nullable String key) {
        return items.stream()
                .filter(item -> Objects.equals(item.key(), key))
                .map(Item::id)
                .toList();
    }

    @Test
    void hotGroupsKeepTheirValuesAndTheirOrder() {
        List<Item> items = new WindowOracle(new Random(5), ROWS).items;
        List<Item> sorted = items.stream()
                .sorted(Comparator.comparing(item -> item.value() % 50))
                .toList();
        List<Item> others = items.stream()
                .filter(item -> item.id() % 3 == 0 && !"Aa".equals(item.key()))
                .toList();
        KeyedDataset<@Nullable String, Item> keyed = session.of(items).keyBy(Item::key);
        int keys = (int) items.stream().map(Item::key).distinct().count();

        assertThat(collect(keyed.groupByKey().mapValues(HotWindowsTest::ids), "hot groups"))
                .hasSize(keys)
                .allSatisfy(group -> assertThat(group.value()).isEqualTo(idsOf(items, group.key())));
        SerializableFunction<Item, Long> field = item -> item.value() % 50;
        assertThat(collect(keyed.sortedGroups(field).mapValues(HotWindowsTest::ids), "hot groups"))
                .hasSize(keys)
                .allSatisfy(group -> assertThat(group.value()).isEqualTo(idsOf(sorted, group.key())));
        var both = session.of(others)
                .<@Nullable String>keyBy(Item::key)
                .cogroup(keyed)
                .mapValues(sides -> List.of(ids(sides.first()), ids(sides.second())));
        assertThat(collect(both, "hot groups"))
                .hasSize(keys)
                .allSatisfy(group -> assertThat(group.value())
                        .containsExactly(idsOf(others, group.key()), idsOf(items, group.key())));
    }

    /** Cannot be encoded, because its constructor changes the component. */
    record Negated(long value) implements Comparable<Negated> {
        Negated {
            value = -value;
        }

        @Override
        public int compareTo(Negated other) {
            return Long.compare(value, other.value);
        }
    }

    @Test
    void theSortFieldOfHotGroupsNeedNotBeEncodableOrDefinedForSingleRows() {
        KeyedDataset<Long, Long> keyed = session.range(0, ROWS).keyBy(row -> row % 5 == 0 ? row + 1 : 0);
        SerializableFunction<Long, Negated> negated = Negated::new;
        SerializableFunction<Long, Long> partial = row -> -row * (row % 5) / (row % 5);
        long last = LongStream.range(0, ROWS).filter(row -> row % 5 != 0).max().orElseThrow();
        for (KeyedDataset<Long, Iterable<Long>> groups :
                List.of(keyed.sortedGroups(negated), keyed.sortedGroups(partial))) {
            assertThat(collect(groups.mapValues(rows -> rows.iterator().next()), "hot groups"))
                    .hasSize((ROWS + 4) / 5 + 1)
                    .contains(Pair.of(0L, last));
        }
    }

    @Test
    void theValuesOfAHotGroupCanBeCollectedButNotRetained() {
        KeyedDataset<Long, Iterable<Long>> groups =
                session.range(0, ROWS).keyBy(row -> row % 4 == 0 ? row : -1).groupByKey();
        assertThat(collect(groups, "hot groups"))
                .filteredOn(group -> group.key() == -1)
                .singleElement()
                .satisfies(group -> assertThat(group.value()).hasSize(3 * ROWS / 4));
        assertThatThrownBy(() -> groups.filter(group -> group.key() == -1)
                        .mapPartitions(rows -> {
                            List<Iterable<Long>> retained = new ArrayList<>();
                            rows.forEachRemaining(group -> retained.add(group.value()));
                            return retained.stream()
                                    .map(values -> values.iterator().next())
                                    .iterator();
                        })
                        .collect())
                .hasMessageContaining("valid until the next key");
    }

    @Test
    @Tag("scaled")
    void splitsKeepTheOrderOfAllRows() {
        List<SerializableFunction<Long, Object>> keyTypes = List.of(
                row -> row % 4 == 0 ? row : row % 2,
                row -> row % 4 == 0 ? "key " + row : null,
                row -> row % 4 == 0 ? row / 8.0 : -0.0,
                row -> Pair.of(row % 4 == 0 ? row : 1, "north"));
        for (SerializableFunction<Long, Object> key : keyTypes) {
            KeyedDataset<Object, Long> keyed = session.range(0, ROWS).keyBy(key);
            KeyedDataset<Object, Long> withNull = session.range(0, 9).keyBy(row -> row == 0 ? null : key.apply(row));
            List<Dataset<?>> plans = List.of(
                    keyed.groupByKey().withPartitions(1).flatMap(Pair::value),
                    keyed.sortedGroups((SerializableFunction<Long, Long>) row -> -row)
                            .flatMap(Pair::value),
                    withNull.cogroup(keyed).mapValues(both -> List.of(sum(both.first()), sum(both.second()))),
                    session.range(0, ROWS)
                            .window(key, Ordering.ascending(row -> row % 7))
                            .select(WindowFunctions.rank(), Pair::of));
            for (Dataset<?> plan : Scale.share(plans, 2, keyTypes.indexOf(key))) {
                Dataset<?> shuffled =
                        plan.keyBy(row -> 0).partitionByHash().withPartitions(1).values();
                List<?> split = shuffled.collect();
                String explained = shuffled.explain();
                assertThat(explained).containsPattern("  (hot groups|ranges): partition");
                assertThat(split.equals(plan.mapPartitions(rows -> rows).collect()))
                        .as(explained)
                        .isTrue();
            }
        }
    }

    private static long sum(Iterable<Long> values) {
        return StreamSupport.stream(values.spliterator(), false)
                .mapToLong(value -> value)
                .sum();
    }

    @Test
    void evenKeysAreNotSplit() {
        Dataset<Long> ranks = session.range(0, 20_000)
                .window(row -> row % 2_000, Ordering.ascending(row -> row))
                .select(WindowFunctions.rank(), (row, rank) -> rank);
        assertThat(ranks.collect()).hasSize(20_000);
        assertThat(ranks.explain()).doesNotContain("ranges");
    }
}
