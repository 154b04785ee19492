package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.dataset.Frame.CURRENT_ROW;
import static io.evenkeel.dataset.Frame.UNBOUNDED_FOLLOWING;
import static io.evenkeel.dataset.Frame.rangeBetween;
import static io.evenkeel.dataset.Frame.rowsBetween;
import static io.evenkeel.dataset.WindowFunctions.lag;
import static io.evenkeel.dataset.WindowFunctions.lead;
import static io.evenkeel.dataset.WindowFunctions.ntile;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.dataset.WindowFunctions.overPartition;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.dataset.WindowFunctions.running;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Frame;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunction;
import io.evenkeel.dataset.WindowedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.scheduler.local.WindowOracle.Item;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Window functions against plain Java. */
@SuppressWarnings("NullAway") // keys and times may be null
final class WindowsTest {
    public record Sale(String shop, long day, long amount, String note) implements Serializable {}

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

    static void check(EngineSession session, WindowOracle oracle) {
        assertThat(WindowOracle.byId(oracle.select(session.of(oracle.items)).collect()))
                .as("%s", oracle)
                .isEqualTo(oracle.expected());
    }

    @Test
    void bothZerosAreOnePartitionInWhichEachRowKeepsItsOwn() {
        for (List<Double> zeros : List.of(List.of(-0.0, 0.0), List.of(0.0, -0.0))) {
            List<String> numbered = session.of(zeros)
                    .window(zero -> zero, ascending((Double zero) -> zero.toString()))
                    .select(rowNumber(), (zero, number) -> zero + " " + number)
                    .collect();
            assertThat(numbered).containsExactlyInAnyOrder("-0.0 1", "0.0 2");

            // Only sessions return their key. As in an aggregation, it is either zero.
            var sessions = session.of(zeros)
                    .keyBy(zero -> zero)
                    .sessions(zero -> Instant.EPOCH, Duration.ZERO)
                    .collect();
            assertThat(sessions.stream().map(Pair::value)).containsExactlyInAnyOrderElementsOf(zeros);
            assertThat(sessions.stream().map(row -> row.key().key()).distinct())
                    .singleElement()
                    .isIn(zeros);
        }
    }

    @Test
    void randomWindowsAgreeWithPlainJava() {
        Seeds.each("WindowsTest#randomWindowsAgreeWithPlainJava", 24, seed -> {
            Random random = new Random(seed);
            check(session, new WindowOracle(random, random.nextInt(random.nextInt(10) == 0 ? 9_000 : 200)));
        });
    }

    @Test
    @Tag("fuzz")
    void manyRandomWindowsAgreeWithPlainJava() {
        Seeds.each("WindowsTest#manyRandomWindowsAgreeWithPlainJava", 200, seed -> {
            Random random = new Random(seed);
            check(session, new WindowOracle(random, random.nextInt(12_000)));
        });
    }

    @Test
    void aPartitionAndItsFramesMayExceedMemory() {
        ExecutorSize size = new ExecutorSize(1, 1, ByteSize.ofMib(64));
        String[] settings = {
            "evenkeel.memory.fraction", "0.02", "evenkeel.sort.pageSize", "64k", "evenkeel.spill.blockSize", "4k"
        };
        try (TestCluster small = TestCluster.of(size, directory, settings)) {
            check(small.session(), new WindowOracle(new Random(3), 30_000));
            assertThat(small.spills()).isPositive();
        }
    }

    @Test
    void aMovingFrameCallsItsAggregatorAFewTimesPerRow() {
        LongAccumulator calls = session.longAccumulator("calls");
        SerializableBiFunction<Long, Long, Long> sum = (left, right) -> {
            calls.add(1L);
            return left + right;
        };
        Aggregator<Long, Long> counting = Aggregator.of(value -> value, sum, sum, value -> value);
        for (Frame frame :
                List.of(rowsBetween(-3_000, 0), rangeBetween(-50, 50), rowsBetween(CURRENT_ROW, UNBOUNDED_FOLLOWING))) {
            long before = calls.value();
            session.range(0, 10_000)
                    .window(ascending(row -> row))
                    .select(over(counting, frame), (row, total) -> total)
                    .collect();
            assertThat(calls.value() - before).isBetween(10_000L, 60_000L);
        }
    }

    @Test
    void impureFieldsAreComputedOncePerRow() {
        LongAccumulator calls = session.longAccumulator("calls");
        SerializableFunction<Long, Long> counted = row -> {
            calls.add(1L);
            return row;
        };
        List<String> rows = session.range(0, 4)
                .window(counted, descending(counted))
                .select(rank(), (row, rank) -> row)
                .window(ascending((Long row) -> -counted.apply(row)))
                .select(
                        lag((Long row) -> 10 * counted.apply(row)),
                        over(Aggregators.sumLong(counted::apply), rowsBetween(-1, 0)),
                        (row, previous, sum) -> row + " " + previous + " " + sum)
                .collect();
        assertThat(rows).containsExactly("3 null 3", "2 30 5", "1 20 3", "0 10 1");
        assertThat(calls.value()).isEqualTo(5 * 4);
    }

    private record Counted(LongAccumulator calls) implements SerializableFunction<Long, Long> {
        @Override
        public Long apply(Long row) {
            calls.add(1L);
            return row;
        }
    }

    @Test
    void eachUseOfAnImpureFieldCallsIt() {
        LongAccumulator calls = session.longAccumulator("calls");
        Counted counted = new Counted(calls);
        List<String> rows = session.range(0, 3)
                .window(ascending(counted))
                .select(lag(counted), lead(new Counted(calls)), (row, previous, next) -> previous + " " + next)
                .collect();
        assertThat(rows).containsExactly("null 1", "0 2", "1 null");
        assertThat(calls.value()).isEqualTo(3 * 3);
    }

    @Test
    void theResultFunctionMayModifyItsArguments() {
        Dataset<long[]> rows = session.range(1, 4).map(row -> new long[] {row});
        WindowFunction<long[], List<Long>> sofar =
                running(Aggregators.<Long>collectToList().on((long[] row) -> row[0]));
        assertThat(rows.window(ascending(row -> row[0]))
                        .select(lag((long[] row) -> row), sofar, (row, previous, list) -> {
                            String text = Arrays.toString(previous) + list;
                            row[0] = -1;
                            list.clear();
                            return text;
                        })
                        .collect())
                .containsExactly("null[1]", "[1][1, 2]", "[2][1, 2, 3]");
    }

    static final class Counter {
        long number;
    }

    @Test
    void theResultFunctionMayModifyABean() {
        Dataset<Counter> rows = session.range(1, 3_000).map(number -> {
            Counter counter = new Counter();
            counter.number = number;
            return counter;
        });
        assertThat(rows.window(row -> row.number % 10, ascending((Counter row) -> row.number))
                        .select(lag((Counter row) -> row), (row, previous) -> {
                            long distance = previous == null ? 10 : row.number - previous.number;
                            row.number = -1;
                            return distance;
                        })
                        .collect())
                .hasSize(2_999)
                .containsOnly(10L);
    }

    @Test
    void peersWithoutAnInputOrderAreNumberedAlikeForAnyPartitioning() {
        List<List<String>> results = new ArrayList<>();
        for (int partitions : new int[] {1, 7}) {
            results.add(session
                    .range(0, 300)
                    .keyBy(row -> row % 100)
                    .reduceByKey(Long::sum)
                    .withPartitions(partitions)
                    .window(pair -> pair.key() % 2, ascending(pair -> pair.key() % 3))
                    .select(rowNumber(), (pair, number) -> pair + " " + number)
                    .withPartitions(partitions)
                    .collect()
                    .stream()
                    .sorted()
                    .toList());
        }
        assertThat(results.get(0)).hasSize(100).isEqualTo(results.get(1));
    }

    @Test
    void exactSumsOverPeersWithoutAnInputOrderIncludeThemAll() {
        assertThat(session.range(0, 300)
                        .keyBy(row -> row % 100)
                        .reduceByKey(Long::sum)
                        .window(pair -> 0, ascending(pair -> pair.key() / 50))
                        .select(
                                over(Aggregators.sumLong(Pair::key), rangeBetween(-1, 0)),
                                (pair, sum) -> pair.key() / 50 + " " + sum)
                        .countByValue())
                .isEqualTo(Map.of("0 1225", 50L, "1 4950", 50L));
    }

    @Test
    void rangeOffsetsDoNotOverflow() {
        assertThat(session.of(List.of(Long.MIN_VALUE, -1L, Long.MAX_VALUE - 1, Long.MAX_VALUE))
                        .window(ascending(row -> row))
                        .select(over(Aggregators.count(), rangeBetween(-5, 5)), (row, count) -> count)
                        .collect())
                .containsExactly(1L, 1L, 2L, 2L);
    }

    @Test
    void unreadColumnsAreNotShuffled() {
        String path = directory.resolve("sales").toString();
        session.range(0, 5_000)
                .map(i -> new Sale(
                        "s" + i % 5,
                        i / 5,
                        i,
                        Long.toHexString(i * 0x9E3779B97F4A7C15L).repeat(2)))
                .writeCsv(path)
                .saveRecords(Sale.class);
        long[] bytes = new long[2];
        List<Set<Long>> results = new ArrayList<>();
        for (int readsNote = 0; readsNote < 2; readsNote++) {
            cluster.forgetEvents();
            WindowedDataset<Sale> window =
                    session.csv(path).records(Sale.class).window(Sale::shop, ascending(Sale::day));
            WindowFunction<Sale, Long> total = running(Aggregators.sumLong(Sale::amount));
            Dataset<Long> totals = readsNote == 0
                    ? window.select(total, (sale, sum) -> sum)
                    : window.select(total, (sale, sum) -> sale.note().isEmpty() ? -1 : sum);
            results.add(new HashSet<>(totals.collect()));
            bytes[readsNote] = shuffledBytes();
        }
        assertThat(results.get(0)).contains(999L * 1000 / 2 * 5).isEqualTo(results.get(1));
        assertThat(bytes[0]).isPositive().isLessThan(bytes[1] / 2);

        cluster.forgetEvents();
        KeyedDataset<Pair<String, Instant>, Long> sessions = session.csv(path)
                .records(Sale.class)
                .keyBy(Sale::shop)
                .sessions(sale -> Instant.ofEpochSecond(sale.day()), Duration.ofSeconds(1))
                .aggregate(Aggregators.sumLong(Sale::amount));
        assertThat(sessions.values().collect()).hasSize(5).contains(999L * 1000 / 2 * 5);
        assertThat(shuffledBytes()).isLessThan(bytes[1] / 2);
    }

    @Test
    void wrongWindowsAreRejected() {
        Dataset<Item> items = session.of(List.of(new Item(1, "a", 1L, 1)));
        WindowFunction<Object, Long> nearby = over(Aggregators.count(), rangeBetween(-1, 1));
        assertThatThrownBy(() -> items.window(Item::key).select(rank(), (item, rank) -> rank))
                .hasMessageContaining("window at WindowsTest.java")
                .hasMessageContaining("rank needs an ordered window");
        assertThatThrownBy(() -> items.window(ascending(Item::id).then(ascending(Item::key)))
                        .select(nearby, (item, n) -> n))
                .hasMessageContaining("one field, not by 2");
        assertThatThrownBy(() -> items.window(ascending(Item::key))
                        .select(nearby, (item, n) -> n)
                        .collect())
                .hasMessageContaining("numbers or dates, not by java.lang.String");
        assertThatThrownBy(() -> rowsBetween(2, 0)).hasMessageContaining("negative");
        assertThatThrownBy(() -> ntile(0)).hasMessageContaining("at least one bucket");
        assertThat(items.window()
                        .select(overPartition(Aggregators.count()), (item, n) -> n)
                        .collect())
                .containsExactly(1L);
    }

    private static long shuffledBytes() {
        return cluster.events(EngineEvent.TaskEnded.class)
                .mapToLong(task -> task.metrics().shuffleBytesWritten())
                .sum();
    }
}
