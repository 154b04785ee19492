package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.maxBy;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.Pair;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An operator is spilled while the next one in its task still reads the batch that it has returned. Every operation here returns
 * its input, whose ids are distinct, so any chain of them does too.
 */
@SuppressWarnings("NullAway") // the fields and results are nullable
@Tag("large")
final class ChainedSpillsTest {

    /** More than two batches. */
    private static final int ROWS = 9_000;

    private static final int MAX_INTERVAL = 3;

    /** These hold no memory that the next operator can take from them. */
    private static final Set<Operation> WITHOUT_SPILLS =
            Set.of(Operation.GROUP, Operation.JOIN, Operation.REPARTITION, Operation.CACHE);

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    record Item(int id, LocalDate day, BigDecimal price, String name) {}

    @SuppressWarnings("ImmutableEnumChecker") // the functions capture nothing
    private enum Operation {
        SMALL_STATES(rows -> rows.aggregateBy(
                key(Item::id), max(Item::day), sumDecimal(Item::price), maxBy(Item::name, Item::id), Item::new)),
        OBJECT_STATES(
                rows -> rows.aggregateBy(key(Item::id), min(Item::day), max(Item::price), min(Item::name), Item::new)),
        PRIMITIVE_STATES(rows -> rows.aggregateBy(key(row -> row), count(), (row, count) -> count == 1 ? row : null)),
        DISTINCT_COUNT(rows -> rows.aggregateBy(
                key(Item::id),
                max(Item::day),
                sumDecimal(Item::price),
                maxBy(Item::name, Item::id),
                countDistinct(Item::day),
                (id, day, price, name, days) -> days == 1 ? new Item(id, day, price, name) : null)),
        REDUCE(rows -> rows.keyBy(Item::id).reduceByKey((first, second) -> null).values()),
        DISTINCT(rows -> rows.union(rows).distinct()),
        DISTINCT_BY(rows -> rows.distinctBy(Item::id)),
        GROUP(rows -> rows.groupBy(row -> row.id() % 2).flatMap(Pair::value)),
        SORT(rows -> rows.orderBy(descending(Item::name))),
        TOP(rows -> rows.orderBy(descending(Item::name)).limit(ROWS)),
        WINDOW(rows ->
                rows.window(row -> row.id() % 2, ascending(Item::day)).select(rowNumber(), (row, number) -> row)),
        TOP_PER_GROUP(rows -> rows.map(row -> new Item(row.id(), null, null, null))
                .union(rows)
                .window(Item::id, descending(Item::day))
                .select(rowNumber(), Pair::of)
                .filter(row -> row.right() == 1)
                .map(Pair::left)),
        JOIN(rows -> rows.join(
                rows,
                Item::id,
                Item::id,
                (left, right) -> new Item(left.id(), right.day(), left.price(), right.name()))),
        REPARTITION(rows -> rows.repartition(3)),
        CACHE(rows -> rows.persist(StorageLevel.MEMORY_AND_DISK_SER));

        private final UnaryOperator<Dataset<Item>> function;

        Operation(UnaryOperator<Dataset<Item>> function) {
            this.function = function;
        }
    }

    private static List<Item> items() {
        Random random = new Random(1);
        return IntStream.range(0, ROWS)
                .mapToObj(id -> new Item(
                        id,
                        LocalDate.ofEpochDay(random.nextInt(30_000)),
                        id % 50 == 0 ? null : BigDecimal.valueOf(random.nextInt(), 2),
                        id % 70 == 0 ? null : "é" + random.nextLong()))
                .toList();
    }

    /** Each interval spills the first operation at other times: before it has returned a row, or within a batch. */
    private void assertChainsReturnTheirInput(Operation first, List<Operation> seconds, String... settings) {
        List<Item> items = items();
        long spills = 0;
        for (int interval = 1; interval <= MAX_INTERVAL; interval++) {
            try (TestCluster cluster = cluster(interval, settings)) {
                String path = directory.resolve("items" + interval).toString();
                cluster.session().of(items).writeCsv(path).saveRecords(Item.class);
                Dataset<Item> rows = cluster.session().csv(path).records(Item.class);
                for (Operation second : Scale.of(List.of(seconds.get((interval - 1) % seconds.size())), seconds)) {
                    String chain = second + " after " + first + " with interval " + interval;
                    assertRows(second.function.apply(first.function.apply(rows)), items, chain);
                    if (interval <= Scale.of(1, MAX_INTERVAL)) {
                        Dataset<Item> rowByRow = first.function.apply(rows).mapPartitions(each -> each);
                        assertRows(second.function.apply(rowByRow), items, chain + ", row by row");
                    }
                }
                spills += cluster.spills();
            }
        }
        assertThat(spills > 0 || WITHOUT_SPILLS.contains(first)).as("spilled").isTrue();
    }

    private TestCluster cluster(int interval, String... settings) {
        String[] common = {
            "evenkeel.memory.forcedSpillInterval", String.valueOf(interval),
            "evenkeel.default.parallelism", "1",
            "evenkeel.optimizer.excludedRules", "BroadcastSmallSide"
        };
        return TestCluster.of(
                1, 1, directory, Stream.of(common, settings).flatMap(Stream::of).toArray(String[]::new));
    }

    private static void assertRows(Dataset<Item> rows, List<Item> expected, String chain) {
        List<Item> actual = rows.collect().stream()
                .sorted(Comparator.comparingInt(Item::id))
                .toList();
        assertThat(actual.size()).as("the rows of %s", chain).isEqualTo(ROWS);
        assertThat(actual.stream()
                        .filter(row -> !row.equals(expected.get(row.id())))
                        .limit(3))
                .as("wrong rows of %s", chain)
                .isEmpty();
        assertThat(actual.equals(expected)).as("each row once in %s", chain).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"SMALL_STATES", "DISTINCT_COUNT", "SORT", "WINDOW", "TOP_PER_GROUP"})
    @Tag("scaled")
    void aSpillLeavesTheLastBatchValid(Operation first) {
        assertChainsReturnTheirInput(first, List.of(Operation.SMALL_STATES, Operation.SORT, Operation.TOP));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("fuzz")
    void anyOperationMayFollow(Operation first) {
        assertChainsReturnTheirInput(first, List.of(Operation.values()));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("fuzz")
    void anyOperationMayFollowOffHeapWithTheSortWriter(Operation first) {
        assertChainsReturnTheirInput(
                first,
                List.of(Operation.values()),
                "evenkeel.memory.offHeap.enabled",
                "true",
                "evenkeel.memory.offHeap.size",
                "64m",
                "evenkeel.shuffle.manager",
                "sort");
    }
}
