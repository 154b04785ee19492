package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.dataset.WindowFunctions.cumeDist;
import static io.evenkeel.dataset.WindowFunctions.denseRank;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.WindowedDataset;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A filter on a rank returns the rows that plain Java does, and the window does not sort the others. */
@SuppressWarnings("NullAway") // keys and scores may be null
final class TopPerGroupTest {
    private static final AtomicLong COMPARISONS = new AtomicLong();

    /** Equal to any other, and counts how often a sort has compared two rows with the same score. */
    public record Tie(int unused) implements Comparable<Tie>, Serializable {
        @Override
        public int compareTo(Tie other) {
            COMPARISONS.incrementAndGet();
            return 0;
        }
    }

    public record Item(int id, String key, BigDecimal score, Tie tie) implements Serializable {}

    public record Ranked(Item item, long number, long rank, Long dense) implements Serializable {}

    private static TestCluster cluster;
    private static EngineSession session;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(1, 2, directory);
        session = cluster.session();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Two keys, whose scores ascend in runs of ten. */
    private static List<Item> ascendingItems() {
        return IntStream.range(0, 2_000)
                .mapToObj(id -> new Item(id, "k" + id % 2, BigDecimal.valueOf(id / 20), new Tie(0)))
                .toList();
    }

    private static List<Item> randomItems(Random random, int rows, int keys) {
        int scores = 1 + random.nextInt(300);
        List<Item> items = new ArrayList<>();
        for (int id = 0; id < rows; id++) {
            int key = random.nextInt(keys);
            // A decimal with the last of these scales has no prefix.
            BigDecimal score = BigDecimal.valueOf(random.nextInt(scores) - 100L)
                    .setScale(new int[] {0, 0, 2, 20}[random.nextInt(4)]);
            items.add(new Item(id, key == 0 ? null : "k" + key, random.nextInt(20) == 0 ? null : score, new Tie(0)));
        }
        return items;
    }

    private static WindowedDataset<Item> byScore(Dataset<Item> items) {
        return items.window(Item::key, descending(Item::score).then(ascending(Item::tie)));
    }

    private static Dataset<Ranked> ranked(Dataset<Item> items) {
        return byScore(items).select(rowNumber(), rank(), denseRank(), Ranked::new);
    }

    private static List<Ranked> expected(List<Item> items, SerializablePredicate<Ranked> filter) throws Exception {
        Comparator<Item> order = Comparator.comparing(Item::score, Comparator.nullsLast(Comparator.reverseOrder()));
        Map<String, Ranked> lastOfKey = new HashMap<>();
        List<Ranked> rows = new ArrayList<>();
        for (Item item : items.stream().sorted(order).toList()) {
            Ranked last = lastOfKey.get(item.key());
            Ranked next = new Ranked(item, 1, 1, 1L);
            if (last != null) {
                next = order.compare(last.item(), item) == 0
                        ? new Ranked(item, last.number() + 1, last.rank(), last.dense())
                        : new Ranked(item, last.number() + 1, last.number() + 1, last.dense() + 1);
            }
            lastOfKey.put(item.key(), next);
            if (filter.test(next)) {
                rows.add(next);
            }
        }
        return byId(rows);
    }

    private static List<Ranked> byId(List<Ranked> rows) {
        return rows.stream()
                .sorted(Comparator.comparingInt(row -> row.item().id()))
                .toList();
    }

    private static List<SerializablePredicate<Ranked>> limits(int n) {
        return List.of(
                row -> row.number() <= n,
                row -> row.rank() < n,
                row -> n == row.dense(),
                row -> row.number() == 1 || row.number() == 15,
                row -> row.dense() > 1 && !(row.dense() > n) && row.item().id() % 2 == 0);
    }

    private static void check(EngineSession on, List<Item> items, SerializablePredicate<Ranked> filter)
            throws Exception {
        COMPARISONS.set(0);
        assertThat(byId(ranked(on.of(items)).filter(filter).collect())).isEqualTo(expected(items, filter));
    }

    @Test
    void onlyTheLeadingRowsAreSortedEvenIfTheyComeLast() throws Exception {
        for (SerializablePredicate<Ranked> filter : limits(3)) {
            check(session, ascendingItems(), filter);
            assertThat(COMPARISONS.get()).isBetween(1L, 500L);
        }
    }

    @Test
    void aFilterThatLetsLaterRowsPassSeesAll() throws Exception {
        for (SerializablePredicate<Ranked> filter : List.<SerializablePredicate<Ranked>>of(
                row -> row.number() != 3,
                row -> row.rank() <= 3 || row.item().id() < 5,
                row -> row.number() % 100 <= 3,
                row -> (byte) row.number() == 1)) {
            check(session, ascendingItems(), filter);
            assertThat(COMPARISONS.get()).isGreaterThan(2_000);
        }
    }

    @Test
    void randomRowsAgreeWithPlainJava() {
        Seeds.each("TopPerGroupTest#randomRowsAgreeWithPlainJava", 10, seed -> {
            Random random = new Random(seed);
            List<Item> items = randomItems(random, random.nextInt(6_000), 1 << random.nextInt(10));
            check(session, items, limits(random.nextInt(12)).get(random.nextInt(5)));
        });
    }

    @Test
    void keysThatFindNoMemoryKeepTheirRows() throws Exception {
        try (TestCluster small = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.02",
                "evenkeel.sort.pageSize",
                "64k",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.default.parallelism",
                "1")) {
            check(small.session(), randomItems(new Random(1), 30_000, 5_000), row -> row.number() <= 2);
            assertThat(small.spills()).isPositive();
        }
    }

    @Test
    void theRowsAfterManyUniqueKeysPassUntested() throws Exception {
        List<Item> items = new ArrayList<>(ascendingItems().subList(0, 100));
        IntStream.range(2_000, 74_000).forEach(id -> items.add(new Item(id, "k" + id, BigDecimal.ONE, null)));
        items.addAll(ascendingItems().subList(100, 2_000));
        SerializablePredicate<Ranked> first = row -> row.number() == 1;
        COMPARISONS.set(0);
        assertThat(byId(ranked(session.of(items))
                        .withPartitions(1)
                        .filter(first)
                        .collect()))
                .isEqualTo(expected(items, first));
        assertThat(COMPARISONS.get()).isGreaterThan(2_000);
    }

    @Test
    void peersOfAnUnorderedInputGetTheSameNumbersAsWithoutTheFilter() {
        Dataset<Ranked> all = ranked(session.of(ascendingItems()).distinct());
        assertThat(byId(all.filter(row -> row.number() <= 3).collect()))
                .isEqualTo(byId(
                        all.collect().stream().filter(row -> row.number() <= 3).toList()));
    }

    @Test
    void aFunctionOfLaterRowsSeesThem() {
        assertThat(byScore(session.of(ascendingItems()))
                        .select(rowNumber(), cumeDist(), (item, number, share) -> Pair.of(number, share))
                        .filter(row -> row.key() == 1)
                        .collect())
                .containsExactly(Pair.of(1L, 0.01), Pair.of(1L, 0.01));
    }

    @Test
    void aResultFunctionWithAnEffectRunsForEveryRow() {
        LongAccumulator sum = session.longAccumulator("sum");
        WindowedDataset<Item> window = byScore(session.of(ascendingItems()));
        Dataset<Long> counted = window.select(rowNumber(), (item, number) -> {
            sum.add(number);
            return number;
        });
        assertThat(counted.filter(number -> number == 1).count()).isEqualTo(2);
        assertThat(sum.value()).isEqualTo(1_000 * 1_001);
        assertThatThrownBy(window.select(rowNumber(), (item, number) -> Pair.of(number, 1 / item.id()))
                        .filter(row -> row.key() == 1)::collect)
                .hasRootCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void aResultFunctionThatCanThrowIsLimitedUnlessItsRankDecidesThat() {
        WindowedDataset<Item> window = byScore(session.of(ascendingItems()));
        COMPARISONS.set(0);
        assertThat(window.select(
                                rowNumber(),
                                (item, number) -> Pair.of(number, item.key().substring(1)))
                        .filter(row -> row.key() == 1)
                        .collect())
                .containsExactlyInAnyOrder(Pair.of(1L, "0"), Pair.of(1L, "1"));
        assertThat(COMPARISONS.get()).isBetween(1L, 500L);
        assertThatThrownBy(window.select(rowNumber(), (item, number) -> Pair.of(number, 1 / (number - 900)))
                        .filter(row -> row.key() == 1)::collect)
                .hasRootCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void aSampleAfterTheFilterDoesNotDependOnTheLimit() {
        Dataset<Ranked> all = ranked(session.of(ascendingItems())
                .map(item -> new Item(item.id(), "k" + item.id() % 20, item.score(), item.tie())));
        assertThat(all.filter(row -> row.number() <= 3).sample(false, 0.5, 1).collect())
                .isNotEmpty()
                .isEqualTo(all.filter(row -> row.number() - 3 <= 0)
                        .sample(false, 0.5, 1)
                        .collect());
    }
}
