package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Maps and filters that read broadcast variables or captured tables keep their rows in columns. The oracle calls the
 * same functions on the driver.
 */
@SuppressWarnings("NullAway") // keys and values may be null
class BroadcastLookupsTest {
    private static final int ROWS = 20_000;
    private static final int PRODUCTS = 6_000;

    record Sale(int product, @Nullable String shop) {}

    record Product(String category, long cents) implements Serializable {
        @Override
        public long cents() {
            return 2 * cents;
        }
    }

    /** Its lookups have an effect. */
    @SuppressWarnings("serial") // never stored
    private static final class Counting extends HashMap<Integer, Integer> {
        private int calls;

        @Override
        public Integer get(Object key) {
            return calls++;
        }
    }

    @TempDir
    private Path directory;

    private final List<Sale> rows = new ArrayList<>();
    private TestCluster cluster;
    private Dataset<Sale> sales;

    @BeforeEach
    void start() throws IOException {
        Random random = new Random(5);
        for (int row = 0; row < ROWS; row++) {
            rows.add(new Sale(
                    random.nextInt(PRODUCTS + 100), row > ROWS / 2 && row % 9 == 0 ? null : "é" + random.nextInt(7)));
        }
        cluster = TestCluster.of(1, 1, directory);
        sales = cluster.session().of(rows).coalesce(1).cache();
        assertThat(sales.count()).isEqualTo(ROWS);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private <V> Broadcast<Map<Integer, V>> table(IntFunction<V> value) {
        Map<Integer, V> table = new HashMap<>();
        IntStream.range(0, PRODUCTS).forEach(id -> table.put(id, value.apply(id)));
        return cluster.session().broadcast(table);
    }

    /** Checks the counts by a key, and returns whether most rows were vectorised. */
    private <K> boolean countsInColumns(SerializablePredicate<Sale> filter, SerializableFunction<Sale, K> key)
            throws Exception {
        Map<K, Long> expected = new HashMap<>();
        for (Sale sale : rows) {
            if (filter.test(sale)) {
                expected.merge(key.apply(sale), 1L, Long::sum);
            }
        }
        cluster.forgetEvents();
        assertThat(sales.filter(filter)
                        .mapToPair(sale -> Pair.of(key.apply(sale), 1L))
                        .reduceByKey(Long::sum)
                        .collectAsMap())
                .isEqualTo(expected);
        return wasVectorized();
    }

    private boolean wasVectorized() {
        return cluster.events(EngineEvent.TaskRowsCounted.class)
                        .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                        .sum()
                > ROWS * 9 / 10;
    }

    @Test
    void eachBroadcastOfOneFunctionHasItsOwnValues() throws Exception {
        for (String prefix : List.of("a", "b")) {
            var names = table(id -> prefix + id % 5);
            assertThat(countsInColumns(sale -> true, sale -> names.value().getOrDefault(sale.product(), "none")))
                    .isTrue();
            assertThat(countsInColumns(sale -> true, sale -> names.value().get(sale.product()) + sale.shop()))
                    .isTrue();
            names.destroy();
        }
    }

    @Test
    void tablesMayHoldRecordsAndNulls() throws Exception {
        var products = table(id -> new Product("c" + id % 3, id % 11));
        assertThat(countsInColumns(
                        sale -> products.value().containsKey(sale.product()),
                        sale -> products.value().get(sale.product()).cents()))
                .isTrue();
        var names = table(id -> id % 4 == 0 ? null : "n" + id % 3);
        var shops = cluster.session().broadcast(new HashSet<>(Arrays.asList("é1", "é4", null)));
        assertThat(countsInColumns(
                        sale -> shops.value().contains(sale.shop()),
                        sale -> names.value().getOrDefault(sale.product(), "none")))
                .isTrue();
    }

    @Test
    void capturedTablesAreConstantsOfEachJob() throws Exception {
        Map<Integer, Product> products = new HashMap<>();
        Set<String> shops = new HashSet<>(Set.of("é1"));
        for (int size : new int[] {5, 500, 501, PRODUCTS, PRODUCTS + 1}) {
            IntStream.range(0, size).forEach(id -> products.put(id, new Product("c" + size, id % 11)));
            shops.add(size > PRODUCTS ? null : "é" + size % 7);
            assertThat(countsInColumns(sale -> !shops.contains(sale.shop()), sale -> {
                        Product product = products.get(sale.product());
                        return product == null ? "none" : product.category() + product.cents();
                    }))
                    .isTrue();
        }
    }

    @Test
    void aCapturedTableThatAnotherFunctionChangesIsNoConstant() {
        Set<Integer> seen = new HashSet<>();
        assertThat(sales.filter(sale -> !seen.contains(sale.product()))
                        .map(sale -> seen.add(sale.product()))
                        .countByValue())
                .isEqualTo(
                        Map.of(true, rows.stream().map(Sale::product).distinct().count()));
        String[] last = {"none"};
        List<String> view = Arrays.asList(last);
        assertThat(sales.filter(sale -> view.contains("none"))
                        .map(sale -> last[0] = "some")
                        .countByValue())
                .isEqualTo(Map.of("some", 1L));
    }

    private static final class Divisible implements SerializablePredicate<Sale> {
        private final int divisor;

        Divisible(int divisor) {
            this.divisor = divisor;
        }

        @Override
        public boolean test(Sale sale) {
            return sale.product() % divisor == 0;
        }
    }

    @Test
    void capturedObjectsKeepTheirIdentity() {
        Divisible even = new Divisible(2);
        Divisible any = new Divisible(1);
        Map<Divisible, String> names = new HashMap<>(Map.of(even, "even", any, "any"));
        for (int job = 0; job < 2; job++) {
            assertThat(sales.map(sale -> even.test(sale) ? even : any)
                            .map(names::get)
                            .countByValue())
                    .containsOnlyKeys("even", "any");
        }
    }

    @Test
    void aCapturedTableMayReferToItself() {
        Map<String, SerializableFunction<Integer, Integer>> rules = new HashMap<>();
        rules.put("parity", number -> number % 2);
        rules.put("twice", number -> 2 * rules.get("parity").apply(number));
        assertThat(sales.map(sale -> rules.get("twice").apply(sale.product())).countByValue())
                .containsOnlyKeys(0, 2);
    }

    @Test
    void theKeyOfAnAggregationMayBeLookedUp() {
        var names = table(id -> "n" + id % 5);
        cluster.forgetEvents();
        assertThat(sales.keyBy(sale -> names.value().getOrDefault(sale.product(), "none"))
                        .countByKey())
                .isEqualTo(rows.stream()
                        .collect(Collectors.groupingBy(
                                sale -> names.value().getOrDefault(sale.product(), "none"), Collectors.counting())));
        assertThat(wasVectorized()).isTrue();
    }

    @Test
    void aTableWithItsOwnCodeIsCalledForEachRow() {
        Broadcast<Map<Integer, Integer>> counting = cluster.session().broadcast(new Counting());
        assertThat(sales.map(sale -> counting.value().get(0)).distinct().count())
                .isEqualTo(ROWS);
    }

    @Test
    void anAccumulatorCountsEachRowOnce() {
        var names = table(id -> "n");
        var calls = cluster.session().longAccumulator("calls");
        long known = sales.filter(sale -> {
                    calls.add(1);
                    return names.value().containsKey(sale.product());
                })
                .count();
        assertThat(known)
                .isEqualTo(
                        rows.stream().filter(sale -> sale.product() < PRODUCTS).count());
        assertThat(calls.value()).isEqualTo(ROWS);
    }

    @Test
    void failuresAreThoseOfTheCalls() {
        var names = table(id -> "n");
        Dataset<Integer> lengths =
                sales.map(sale -> names.value().get(sale.product()).length()).distinct();
        assertThatThrownBy(lengths::count).hasStackTraceContaining("NullPointerException");
        names.destroy();
        assertThatThrownBy(lengths::count).hasMessageContaining("destroyed");
    }
}
