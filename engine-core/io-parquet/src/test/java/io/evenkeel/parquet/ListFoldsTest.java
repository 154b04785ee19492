package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs whose functions reduce or transform the lists of a Parquet or JSON scan. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // values may be null
final class ListFoldsTest {
    private static final int ROWS = 12_000;

    record Item(
            String sku,
            int quantity,
            @Decimal(precision = 30, scale = 2) BigDecimal price) {}

    record Order(long id, List<Item> items) {}

    record Summary(
            long id,
            int day,
            @Decimal(precision = 38, scale = 2) BigDecimal total,
            List<String> skus) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Order> ALL = generate();
    private static EngineSession session;
    private static List<Dataset<Order>> scans;

    /** Late orders have a very long list, a string that needs escapes in JSON, and a price of more than 18 digits. */
    private static List<Order> generate() {
        SplittableRandom random = new SplittableRandom(1);
        return LongStream.range(0, ROWS)
                .mapToObj(id -> new Order(
                        id,
                        random.ints(id == 9_000 ? 5_000 : random.nextInt(5), 0, 500)
                                .mapToObj(sku -> new Item(
                                        id % 1_000 == 999 ? "\"\n" + sku : "sku-" + sku,
                                        sku % 4,
                                        BigDecimal.valueOf(sku, 2).multiply(BigDecimal.TEN.pow(id > 11_900 ? 20 : 0))))
                                .toList()))
                .toList();
    }

    @BeforeAll
    static void start() {
        session = CountingSession.start(ROW_WISE);
        String parquet = directory.resolve("parquet").toString();
        String json = directory.resolve("json").toString();
        ParquetFiles.write(session.of(ALL).coalesce(1), parquet).saveRecords(Order.class);
        session.of(ALL).coalesce(1).writeJson(json).saveRecords(Order.class);
        scans = List.of(
                ParquetFiles.read(session, parquet).records(Order.class),
                session.json(json).records(Order.class));
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static BigDecimal total(Order order) {
        BigDecimal total = new BigDecimal("0.00");
        for (Item item : order.items()) {
            total = total.add(item.price().multiply(BigDecimal.valueOf(item.quantity())));
        }
        return total;
    }

    private static Summary summarize(Order order) {
        return new Summary(
                order.id(),
                (int) (order.id() % 3),
                total(order),
                order.items().stream().map(Item::sku).collect(Collectors.toList()));
    }

    @Test
    void summariesAreWrittenInColumns() {
        List<Summary> expected = ALL.stream().map(ListFoldsTest::summarize).toList();
        String output = directory.resolve("output").toString();
        for (Dataset<Order> orders : scans) {
            Dataset<Summary> summaries = orders.map(ListFoldsTest::summarize);
            ROW_WISE.reset();

            ParquetFiles.write(summaries, output).overwrite(true).saveRecords(Summary.class);

            assertThat(ROW_WISE.sum()).isLessThan(ROWS / 2);
            assertThat(summaries.explain()).doesNotContain("is called for every row");
            assertThat(ParquetFiles.read(session, output).records(Summary.class).collect())
                    .isEqualTo(expected);
            assertThat(summaries.sortBy(Summary::id).collect()).isEqualTo(expected);
            assertThat(summaries.cache().limit(ROWS).collect()).isEqualTo(expected);
        }
    }

    @Test
    void eachRowHasAListOfItsOwn() throws Exception {
        SerializableFunction<Summary, Summary> extend = summary -> {
            summary.skus().add("extra " + summary.id());
            return summary;
        };
        List<Summary> expected = new ArrayList<>();
        for (Order order : ALL) {
            expected.add(extend.apply(summarize(order)));
        }
        for (Dataset<Order> orders : scans) {
            assertThat(orders.map(ListFoldsTest::summarize)
                            .map(extend)
                            .sortBy(Summary::id)
                            .collect())
                    .isEqualTo(expected);
        }
    }

    @Test
    void filtersKeysAndAggregatesMayReduceLists() {
        SerializablePredicate<Order> hasBulk = order -> order.items().stream().anyMatch(item -> item.quantity() == 3);
        for (Dataset<Order> orders : scans) {
            assertThat(orders.filter(hasBulk)
                            .aggregateBy(
                                    FieldAggregators.key(order -> order.items().stream()
                                            .mapToInt(Item::quantity)
                                            .sum()),
                                    FieldAggregators.sumDecimal(ListFoldsTest::total),
                                    Pair::of)
                            .collect())
                    .containsExactlyInAnyOrderElementsOf(ALL.stream()
                            .filter(order -> order.items().stream().anyMatch(item -> item.quantity() == 3))
                            .collect(Collectors.toMap(
                                    order -> order.items().stream()
                                            .mapToInt(Item::quantity)
                                            .sum(),
                                    ListFoldsTest::total,
                                    BigDecimal::add))
                            .entrySet()
                            .stream()
                            .map(group -> Pair.of(group.getKey(), group.getValue()))
                            .toList());
        }
    }

    @Test
    void soMaySumsAndCounts() {
        for (Dataset<Order> orders : scans) {
            assertThat(orders.aggregateBy(
                                    FieldAggregators.key(order -> order.id() < ROWS),
                                    FieldAggregators.sumLong(order -> order.items().stream()
                                            .mapToLong(Item::quantity)
                                            .sum()),
                                    FieldAggregators.countIf(
                                            order -> order.items().stream().noneMatch(item -> item.quantity() == 0)),
                                    (all, units, complete) -> Pair.of(units, complete))
                            .collect())
                    .containsExactly(Pair.of(
                            ALL.stream()
                                    .flatMap(order -> order.items().stream())
                                    .mapToLong(Item::quantity)
                                    .sum(),
                            ALL.stream()
                                    .filter(order -> order.items().stream().allMatch(item -> item.quantity() > 0))
                                    .count()));
        }
    }

    @Test
    void aFailureOfOneElementFailsTheJob() {
        for (Dataset<Order> orders : scans) {
            assertThatThrownBy(() -> orders.map(order -> order.items().stream()
                                    .mapToInt(
                                            item -> Integer.parseInt(item.sku().substring(4)))
                                    .sum())
                            .distinct()
                            .count())
                    .rootCause()
                    .isInstanceOfAny(NumberFormatException.class, StringIndexOutOfBoundsException.class);
        }
    }
}
