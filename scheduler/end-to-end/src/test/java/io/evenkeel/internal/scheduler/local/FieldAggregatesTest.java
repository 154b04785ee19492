package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.average;
import static io.evenkeel.aggregate.FieldAggregators.averageDecimal;
import static io.evenkeel.aggregate.FieldAggregators.combine;
import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.countIf;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.maxBy;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.minBy;
import static io.evenkeel.aggregate.FieldAggregators.standardDeviation;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SQL aggregators and {@code aggregateBy} against streams, on objects and on columns, in memory and spilled. */
@SuppressWarnings("NullAway") // the fields and results are nullable
final class FieldAggregatesTest {

    @TempDir
    private Path directory;

    record Sale(int id, String shop, Integer day, Integer units, Double weight, BigDecimal price) {}

    record Totals(
            String shop,
            long rows,
            Long units,
            Integer day,
            Double weight,
            BigDecimal price,
            Double mean,
            BigDecimal meanPrice,
            long heavy,
            Long evenUnits) {}

    record Extremes(
            Integer fewest,
            BigDecimal dearest,
            Integer firstUnits,
            Integer lastUnits,
            Long deviation,
            List<Integer> listed) {}

    private static List<Sale> sales(Random random, int count, int days) {
        List<Sale> sales = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            BigDecimal price = switch (random.nextInt(40)) {
                case 0 -> new BigDecimal("123456789012345678901234.5");
                case 1, 2 -> new BigDecimal("9999999999999999.99");
                case 3 -> new BigDecimal("0.000");
                default -> BigDecimal.valueOf(random.nextInt(20_000) - 5_000, 2);
            };
            sales.add(new Sale(
                    id,
                    orNull(random, "shop " + random.nextInt(3)),
                    orNull(random, random.nextInt(days)),
                    orNull(random, random.nextInt(9) - 2),
                    orNull(random, random.nextInt(64) / 4.0),
                    orNull(random, price)));
        }
        return sales;
    }

    private static <T> T orNull(Random random, T value) {
        return random.nextInt(4) == 0 ? null : value;
    }

    private static <T> List<T> present(List<Sale> group, Function<Sale, T> field) {
        return group.stream().map(field).filter(Objects::nonNull).toList();
    }

    private static Long total(List<Integer> numbers) {
        return numbers.stream().map(Integer::longValue).reduce(Long::sum).orElse(null);
    }

    private static Totals totals(List<Sale> group) {
        List<Integer> units = present(group, Sale::units);
        List<BigDecimal> prices = present(group, Sale::price);
        BigDecimal price = prices.stream().reduce(BigDecimal::add).orElse(null);
        return new Totals(
                group.get(0).shop(),
                group.size(),
                total(units),
                group.get(0).day(),
                present(group, Sale::weight).stream().reduce(Double::sum).orElse(null),
                price,
                units.isEmpty() ? null : total(units) / (double) units.size(),
                price == null
                        ? null
                        : price.divide(BigDecimal.valueOf(prices.size()), price.scale() + 4, RoundingMode.HALF_UP),
                present(group, Sale::weight).stream()
                        .filter(weight -> weight > 8)
                        .count(),
                total(present(group, sale -> sale.id() % 2 == 0 ? sale.units() : null)));
    }

    private static Extremes extremes(List<Sale> group) {
        List<Integer> units = present(group, Sale::units);
        double mean = units.stream().mapToInt(n -> n).average().orElse(0);
        double squares =
                units.stream().mapToDouble(n -> (n - mean) * (n - mean)).sum();
        List<Integer> listed = present(group, sale -> sale.id() % 7 == 0 ? sale.id() : null);
        return new Extremes(
                units.stream().min(Integer::compare).orElse(null),
                present(group, Sale::price).stream()
                        .max(BigDecimal::compareTo)
                        .map(BigDecimal::stripTrailingZeros)
                        .orElse(null),
                units.isEmpty() ? null : units.get(0),
                units.isEmpty() ? null : units.get(units.size() - 1),
                units.size() < 2 ? null : Math.round(1e6 * Math.sqrt(squares / (units.size() - 1))),
                listed.isEmpty() ? null : listed);
    }

    private static <K, R> Set<R> byGroup(List<Sale> sales, Function<Sale, K> key, Function<List<Sale>, R> result) {
        Map<K, List<Sale>> groups = new HashMap<>();
        sales.forEach(sale -> groups.computeIfAbsent(key.apply(sale), unused -> new ArrayList<>())
                .add(sale));
        return groups.values().stream().map(result).collect(Collectors.toSet());
    }

    private static <R> void assertRows(Dataset<R> actual, Set<R> expected) {
        List<R> rows = actual.collect();
        assertThat(rows.stream().filter(row -> !expected.contains(row)).limit(3))
                .isEmpty();
        assertThat(new HashSet<>(rows)).hasSameSizeAs(rows).hasSameSizeAs(expected);
    }

    private static Dataset<Totals> totalsOf(Dataset<Sale> rows) {
        return rows.aggregateBy(
                key(Sale::shop),
                count(),
                sumLong(Sale::units),
                key(sale -> sale.day()),
                sumDouble(Sale::weight),
                sumDecimal(Sale::price),
                average(sale -> sale.units()),
                averageDecimal(Sale::price),
                countIf(sale -> sale.weight() != null && sale.weight() > 8),
                sumLong(Sale::units).where(sale -> sale.id() % 2 == 0),
                Totals::new);
    }

    private static void check(Dataset<Sale> rows, List<Sale> sales) {
        assertRows(
                totalsOf(rows), byGroup(sales, sale -> Pair.of(sale.shop(), sale.day()), FieldAggregatesTest::totals));
        Aggregator<Sale, Extremes> extremes = combine(
                min(Sale::units),
                max(Sale::price).mapped(price -> price == null ? null : price.stripTrailingZeros()),
                minBy(Sale::units, Sale::id),
                maxBy(Sale::units, Sale::id),
                standardDeviation(Sale::units).mapped(value -> value == null ? null : Math.round(1e6 * value)),
                Aggregators.<Integer>collectToList()
                        .mapped(ids -> ids.stream().sorted().toList())
                        .on(Sale::id)
                        .where(sale -> sale.id() % 7 == 0),
                Extremes::new);
        assertRows(
                rows.keyBy(Sale::day).aggregate(extremes),
                byGroup(sales, Sale::day, group -> Pair.of(group.get(0).day(), extremes(group))));
        assertRows(
                rows.aggregateBy(
                        key(Sale::day),
                        countDistinct(Sale::units),
                        countDistinct(Sale::shop),
                        count(Sale::units),
                        sumDecimal(Sale::price),
                        Arrays::<Object>asList),
                byGroup(
                        sales,
                        Sale::day,
                        group -> Arrays.<Object>asList(
                                group.get(0).day(),
                                present(group, Sale::units).stream().distinct().count(),
                                present(group, Sale::shop).stream().distinct().count(),
                                (long) present(group, Sale::units).size(),
                                totals(group).price())));
        assertThat(rows.summarize(sumDecimal(Sale::price)))
                .contains(totals(sales).price());
        checkManySums(rows, sales);
    }

    private static Double sum(List<Sale> group, Function<Sale, Number> field) {
        return present(group, field).stream()
                .map(Number::doubleValue)
                .reduce(Double::sum)
                .orElse(null);
    }

    private static List<Object> manySums(List<Sale> group) {
        Double weight = sum(group, Sale::weight);
        return Arrays.asList(
                (long) group.size(),
                weight == null ? null : weight / present(group, Sale::weight).size(),
                Arrays.<Object>asList(sum(group, Sale::units), (long) group.size(), sum(group, Sale::day)),
                present(group, Sale::price).stream()
                        .map(BigDecimal::negate)
                        .reduce(BigDecimal::add)
                        .orElse(null),
                sum(group, sale -> sale.id() % 2 == 0 ? sale.weight() : null),
                Arrays.asList(
                        sum(group, sale -> sale.id() / 4.0),
                        0.0,
                        sum(group, Sale::id),
                        sum(group, sale -> -sale.id()),
                        sum(group, Sale::weight)));
    }

    /** More sums than one loop takes, at two levels and between other aggregates. All are exact in doubles. */
    private static void checkManySums(Dataset<Sale> rows, List<Sale> sales) {
        Aggregator<Sale, List<Object>> sums = combine(
                count(),
                average(Sale::weight),
                combine(sumDouble(Sale::units), count(), sumDouble(Sale::day), Arrays::<Object>asList),
                sumDecimal(sale -> sale.price() == null ? null : sale.price().negate()),
                sumDouble(Sale::weight).where(sale -> sale.id() % 2 == 0),
                combine(
                        sumDouble((Sale sale) -> sale.id() / 4.0),
                        sumDouble((Sale sale) -> -0.0),
                        sumDouble(Sale::id),
                        sumDouble((Sale sale) -> -sale.id()),
                        sumDouble(Sale::weight),
                        Arrays::<Object>asList),
                Arrays::<Object>asList);
        List<Sale> most = sales.stream().filter(sale -> sale.id() % 5 > 0).toList();
        assertRows(
                rows.filter(sale -> sale.id() % 5 > 0).keyBy(Sale::day).aggregate(sums),
                byGroup(most, Sale::day, group -> Pair.of(group.get(0).day(), manySums(group))));
        assertThat(rows.summarize(sums)).contains(manySums(sales));
    }

    private Dataset<Sale> inFile(TestCluster cluster, List<Sale> sales, String name) {
        String path = directory.resolve(name).toString();
        cluster.session().of(sales).writeCsv(path).saveRecords(Sale.class);
        return cluster.session().csv(path).records(Sale.class);
    }

    private void compare(int seeds) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "2")) {
            Seeds.each("FieldAggregatesTest", seeds, seed -> {
                Random random = new Random(seed);
                List<Sale> sales = sales(random, 4_000, 1 + random.nextInt(600));
                check(cluster.session().of(sales), sales);
                Dataset<Sale> columns = inFile(cluster, sales, "sales" + seed);
                check(columns, sales);
                assertThat(totalsOf(columns).explain()).doesNotContain("is called for every row", "may be mutable");
            });
        }
    }

    @Test
    void resultsFollowSql() {
        compare(1);
    }

    @Test
    @Tag("fuzz")
    void resultsFollowSqlWithManySeeds() {
        compare(12);
    }

    @Test
    @Tag("fuzz")
    void statesSpill() {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.05",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.default.parallelism",
                "2")) {
            List<Sale> sales = sales(new Random(50), 60_000, 20_000);
            check(inFile(cluster, sales, "sales"), sales);
            assertThat(cluster.spills()).isGreaterThan(2);
        }
    }

    @Test
    void noRowsGiveOneRowWithoutKeysAndNoneWithKeys() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> none = cluster.session().range(0, 9).filter(n -> n < 0);
            assertThat(none.aggregateBy(
                                    count(),
                                    sumLong(n -> n),
                                    countDistinct(n -> n),
                                    combine(count(), max(n -> n), Pair::of),
                                    Arrays::<Object>asList)
                            .collect())
                    .containsExactly(Arrays.asList(0L, null, 0L, Pair.of(0L, null)));
            assertThat(none.aggregateBy(key(n -> n), count(), Pair::of).collect())
                    .isEmpty();
            assertThat(cluster.session()
                            .range(0, 9)
                            .aggregateBy(count(), max(n -> n), Pair::of)
                            .collect())
                    .containsExactly(Pair.of(9L, 8L));
            assertThatThrownBy(
                            () -> none.aggregateBy(count(), count(), Pair::of).withPartitions(3))
                    .isInstanceOf(EngineException.class);
        }
    }

    @Test
    void aLongSumIsExactOrFails() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> large = cluster.session().of(List.of(Long.MAX_VALUE, Long.MAX_VALUE, -Long.MAX_VALUE, -5L));
            assertThat(large.summarize(sumLong(n -> n))).contains(Long.MAX_VALUE - 5);
            assertThatThrownBy(() -> large.filter(n -> n > 0).summarize(sumLong(n -> n)))
                    .hasStackTraceContaining("does not fit a long");
            assertThatThrownBy(() -> large.summarize(sumLong(n -> n / 2.0))).hasStackTraceContaining("use sumDouble");
        }
    }
}
