package io.evenkeel.internal.scheduler.skew;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Automatic broadcasts next to collections and aggregations, against streams. */
@Tag("large")
class BroadcastAggregationsTest {
    record Sale(int id, int shop, long cents) {}

    private static final List<Sale> SALES = IntStream.range(0, 20_000)
            .mapToObj(i -> new Sale(i, i * 7 % 40, i * 31L % 1_009))
            .toList();

    @TempDir
    Path directory;

    private TestCluster cluster(String threshold) {
        return TestCluster.of(
                1,
                2,
                directory,
                "evenkeel.join.broadcast.minOtherFiles",
                "10k",
                "evenkeel.join.broadcast.maxFiles",
                "20k",
                "evenkeel.skew.broadcast.threshold",
                threshold);
    }

    private Dataset<Sale> sales(TestCluster cluster) throws IOException {
        return csv(cluster, "sales.csv", SALES);
    }

    private Dataset<Sale> csv(TestCluster cluster, String name, List<Sale> sales) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,shop,cents"));
        sales.forEach(sale -> lines.add(sale.id() + "," + sale.shop() + "," + sale.cents()));
        return cluster.session()
                .csv(Files.write(directory.resolve(name), lines).toString())
                .records(Sale.class);
    }

    private static boolean shuffledSales(TestCluster cluster) {
        long rows = cluster.events(EngineEvent.TaskEnded.class)
                .mapToLong(task -> task.metrics().shuffleRecordsWritten())
                .sum();
        cluster.forgetEvents();
        return rows >= SALES.size();
    }

    private static Map<Integer, Long> totals() {
        return SALES.stream().collect(Collectors.groupingBy(Sale::shop, Collectors.summingLong(Sale::cents)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAggregationOnTheJoinKeyKeepsItsPartitions(boolean fits) throws IOException {
        try (TestCluster cluster = cluster(fits ? "1m" : "16b")) {
            KeyedDataset<Integer, Integer> shops = cluster.session()
                    .of(IntStream.range(0, 50).boxed().toList())
                    .keyBy(shop -> shop);
            KeyedDataset<Integer, Long> sums = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(shops)
                    .withPartitions(7)
                    .mapValues(pair -> pair.left().cents())
                    .reduceByKey(Long::sum);

            assertThat(sums.collect()).hasSize(40);
            assertThat(shuffledSales(cluster)).isEqualTo(!fits);
            assertThat(sums.fullOuterJoin(shops).count()).isEqualTo(50);
            assertThat(sums.lookup(3)).containsExactly(totals().get(3));
            assertThat(sums.collectAsMap()).isEqualTo(totals());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSmallAggregateOfLargeFilesIsBroadcast(boolean fits) throws IOException {
        try (TestCluster cluster = cluster(fits ? "1m" : "16b")) {
            KeyedDataset<Integer, Sale> sales = sales(cluster).keyBy(Sale::shop);
            KeyedDataset<Integer, Long> sums = sales.mapValues(Sale::cents).reduceByKey(Long::sum);
            Map<Integer, Long> totals = totals();
            Map<Sale, Long> expected = SALES.stream()
                    .collect(Collectors.toMap(sale -> sale, sale -> totals.getOrDefault(sale.shop(), 0L)));

            assertThat(sales.join(sums).mapToPair(Pair::value).collect().stream()
                            .collect(Collectors.toMap(Pair::key, Pair::value)))
                    .isEqualTo(expected);
            assertThat(sums.join(sales)
                            .mapValues(pair -> pair.right().cents())
                            .reduceByKey(Long::sum)
                            .collectAsMap())
                    .isEqualTo(totals);
            assertThat(shuffledSales(cluster)).isEqualTo(!fits);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCachedAggregateOfLargeFilesIsBroadcast(boolean fits) throws IOException {
        try (TestCluster cluster = cluster(fits ? "1m" : "16b")) {
            Dataset<Sale> newest = csv(cluster, "changes.csv", SALES)
                    .keyBy(Sale::shop)
                    .reduceByKey((one, other) -> one.id() > other.id() ? one : other)
                    .values()
                    .cache();

            Dataset<Sale> upserted =
                    sales(cluster).antiJoin(newest, Sale::id, Sale::id).union(newest);

            assertThat(upserted.collect().stream()
                            .sorted(Comparator.comparing(Sale::id))
                            .toList())
                    .isEqualTo(SALES);
            assertThat(shuffledSales(cluster)).isEqualTo(!fits);
        }
    }

    @Test
    void aSmallSideStaysSmallAfterASemiJoinWithLargeFiles() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            Dataset<Sale> sales = sales(cluster);
            KeyedDataset<Integer, Integer> shops = cluster.session()
                    .of(List.of(3, 4, 50))
                    .keyBy(shop -> shop)
                    .semiJoin(sales.keyBy(Sale::shop).mapValues(Sale::cents).reduceByKey(Long::sum));

            var joined = sales.keyBy(Sale::shop).join(shops).values().map(pair -> pair.left());

            assertThat(joined.collect())
                    .containsExactlyInAnyOrderElementsOf(SALES.stream()
                            .filter(sale -> sale.shop() == 3 || sale.shop() == 4)
                            .toList());
            assertThat(cluster.events(EngineEvent.JobStarted.class))
                    .anyMatch(job -> job.description().startsWith("fetch a side to broadcast"));
            assertThat(joined.explain()).contains("inner join, right side broadcast");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {20_000, 80})
    void theMeasuredSizeOfACachedResultDecidesWhetherItsAggregateIsBroadcast(int rows) throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            Dataset<Sale> cached = sales(cluster)
                    .map(sale -> new Sale(sale.id() % rows, sale.shop(), 0))
                    .distinct()
                    .cache();
            assertThat(cached.count()).isEqualTo(rows);
            cluster.forgetEvents();
            KeyedDataset<Integer, Long> counts =
                    cached.mapToPair(sale -> Pair.of(sale.shop(), 1L)).reduceByKey(Long::sum);

            List<Pair<Sale, Long>> joined =
                    cached.keyBy(Sale::shop).join(counts).values().collect();

            assertThat(Set.copyOf(joined))
                    .hasSameSizeAs(joined)
                    .isEqualTo(SALES.stream()
                            .limit(rows)
                            .map(sale -> Pair.of(new Sale(sale.id(), sale.shop(), 0), rows / 40L))
                            .collect(Collectors.toSet()));
            assertThat(cluster.events(EngineEvent.JobStarted.class)
                            .anyMatch(job -> job.description().startsWith("fetch a side to broadcast")))
                    .isEqualTo(rows == SALES.size());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCachedScanIsNotShuffledToJoinItsOwnAggregate(boolean fits) throws IOException {
        try (TestCluster cluster = cluster(fits ? "1m" : "16b")) {
            Dataset<Sale> sales =
                    sales(cluster).filter(sale -> sale.cents() >= 0).cache();
            KeyedDataset<Integer, Long> sums =
                    sales.keyBy(Sale::shop).mapValues(Sale::cents).reduceByKey(Long::sum);
            Map<Integer, Long> totals = totals();
            List<Pair<Sale, Long>> expected = SALES.stream()
                    .map(sale -> Pair.of(sale, totals.getOrDefault(sale.shop(), 0L)))
                    .toList();

            assertThat(sales.keyBy(Sale::shop).join(sums).values().collect().stream()
                            .sorted(Comparator.comparing(pair -> pair.key().id()))
                            .toList())
                    .isEqualTo(expected);
            assertThat(shuffledSales(cluster)).isEqualTo(!fits);
            assertThat(
                            sales
                                    .join(sums, Sale::shop, Pair::key, (sale, sum) -> Pair.of(sale, sum.value()))
                                    .collect()
                                    .stream()
                                    .sorted(Comparator.comparing(
                                            pair -> pair.key().id()))
                                    .toList())
                    .isEqualTo(expected);
            assertThat(shuffledSales(cluster)).isEqualTo(!fits);
        }
    }

    @Test
    void statesThatCannotBeMergedStayInPlace() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            var joined = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(cluster.session().of(List.of(3)).keyBy(shop -> shop));

            assertThat(joined.aggregateByKey(() -> 0, (count, pair) -> count + 1, (one, other) -> -1)
                            .collectAsMap())
                    .isEqualTo(Map.of(3, 500));
            assertThat(shuffledSales(cluster)).isTrue();
        }
    }

    @Test
    void anImpureSideOfAJoinWithACollectionIsComputedOnce() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            var joined = sales(cluster)
                    .mapToPair(sale -> Pair.of(sale.shop(), UUID.randomUUID()))
                    .join(cluster.session().of(List.of(3)).keyBy(shop -> shop))
                    .values();

            assertThat(joined.union(joined).distinct().count()).isEqualTo(500);
        }
    }

    private static final class Scratch {
        transient long cents;

        Scratch(long cents) {
            this.cents = cents;
        }
    }

    @Test
    void onlyValuesThatSurviveAShuffleAreReducedAfterABroadcast() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            var joined = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(cluster.session().of(List.of(3)).keyBy(shop -> shop));

            assertThat(joined.mapValues(pair -> BigDecimal.ONE)
                            .reduceByKey(BigDecimal::add)
                            .collectAsMap())
                    .isEqualTo(Map.of(3, BigDecimal.valueOf(500)));
            assertThat(shuffledSales(cluster)).isFalse();
            assertThat(joined.mapValues(pair -> new Scratch(7))
                            .reduceByKey((one, other) -> one)
                            .map(pair -> pair.value().cents)
                            .collect())
                    .containsExactly(7L);
        }
    }

    @Test
    void aLargeAggregateStaysInPlace() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            KeyedDataset<Integer, Sale> sales = sales(cluster).keyBy(Sale::id);
            var joined = sales.join(sales.mapValues(Sale::cents).reduceByKey(Long::sum));

            assertThat(joined.count()).isEqualTo(SALES.size());
            assertThat(cluster.events(EngineEvent.WriterChosen.class))
                    .as("each side is shuffled once")
                    .hasSize(2);
            assertThat(joined.explain()).contains("in place").doesNotContain("side broadcast");
        }
    }

    @Test
    void anImpureFunctionRunsOnceForTheSampleAndTheSort() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            LongAccumulator calls = cluster.session().longAccumulator("calls");
            Dataset<Sale> sales = sales(cluster);
            KeyedDataset<Integer, Sale> counted = sales.keyBy(sale -> {
                calls.add(1);
                return sale.shop();
            });
            KeyedDataset<Integer, Long> sums =
                    sales.keyBy(Sale::shop).mapValues(Sale::cents).reduceByKey(Long::sum);

            assertThat(counted.join(sums)
                            .map(row -> row.value().left())
                            .sortBy(Sale::id)
                            .collect())
                    .isEqualTo(SALES);
            assertThat(calls.value()).isEqualTo(SALES.size());
        }
    }

    @Test
    void anAggregationWithoutMapSideCombiningNeverGetsIt() throws IOException {
        try (TestCluster cluster = cluster("1m")) {
            KeyedDataset<Integer, Long> sums = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(cluster.session()
                            .of(IntStream.range(0, 50).boxed().toList())
                            .keyBy(shop -> shop))
                    .mapValues(pair -> pair.left().cents())
                    .withoutMapSideCombining()
                    .reduceByKey(Long::sum);

            for (KeyedDataset<Integer, Long> result : List.of(sums, sums.withPartitions(13))) {
                assertThat(result.explain()).doesNotContain("combining sum");
                assertThat(result.collectAsMap()).isEqualTo(totals());
            }
        }
    }

    @Test
    void aLargeAggregateWithAnEmptyFirstPartitionFallsBackToAShuffle() throws IOException {
        try (TestCluster cluster = cluster("20k")) {
            KeyedDataset<Integer, Sale> sales = sales(cluster).keyBy(Sale::id);
            Set<Integer> sampled = Set.copyOf(sales.mapValues(Sale::cents)
                    .reduceByKey(Long::sum)
                    .withPartitions(4)
                    .keys()
                    .glom()
                    .first());
            List<Sale> others =
                    SALES.stream().filter(sale -> !sampled.contains(sale.id())).toList();
            KeyedDataset<Integer, Long> sums = csv(cluster, "others.csv", others)
                    .keyBy(Sale::id)
                    .mapValues(Sale::cents)
                    .reduceByKey(Long::sum)
                    .withPartitions(4);
            cluster.forgetEvents();

            assertThat(sales.join(sums).mapValues(pair -> pair.right()).collectAsMap())
                    .isEqualTo(others.stream().collect(Collectors.toMap(Sale::id, Sale::cents)));
            assertThat(cluster.events(EngineEvent.JobStarted.class))
                    .anyMatch(job -> job.description().startsWith("fetch a side to broadcast"));
            assertThat(cluster.events(EngineEvent.WriterChosen.class))
                    .as("each side is shuffled once")
                    .hasSize(2);
        }
    }
}
