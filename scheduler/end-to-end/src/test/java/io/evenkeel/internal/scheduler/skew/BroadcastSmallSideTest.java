package io.evenkeel.internal.scheduler.skew;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins of large files with small ones, which go without a shuffle where nobody sees it, against nested loops. */
class BroadcastSmallSideTest {

    @TempDir
    Path directory;

    record Sale(int shop, long cents) {}

    record Shop(int shop, String city) {}

    private static <R extends Record> Path write(Path file, String header, List<R> rows) throws IOException {
        StringBuilder text = new StringBuilder(header).append('\n');
        rows.forEach(row -> text.append(
                        row instanceof Sale sale
                                ? sale.shop() + "," + sale.cents()
                                : ((Shop) row).shop() + "," + ((Shop) row).city())
                .append('\n'));
        return Files.writeString(file, text);
    }

    private TestCluster cluster(Path local) {
        return TestCluster.of(2, 2, local, "evenkeel.join.broadcast.minOtherFiles", "10k");
    }

    @Test
    @Tag("scaled")
    void rowsAreThoseOfTheJoin() {
        Seeds.each("BroadcastSmallSideTest", Scale.of(2, 5), seed -> {
            Random random = new Random(seed);
            List<Sale> sales = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) {
                sales.add(new Sale(random.nextInt(60), random.nextInt(1_000)));
            }
            List<Shop> shops = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                shops.add(new Shop(random.nextInt(70), "city " + i % 7));
            }
            Path large = write(directory.resolve("sales" + seed + ".csv"), "shop,cents", sales);
            Path small = write(directory.resolve("shops" + seed + ".csv"), "shop,city", shops);
            try (TestCluster cluster = cluster(Files.createDirectory(directory.resolve("local" + seed)))) {
                EngineSession session = cluster.session();
                KeyedDataset<Integer, Sale> left =
                        session.csv(large.toString()).records(Sale.class).keyBy(Sale::shop);
                KeyedDataset<Integer, Shop> right =
                        session.csv(small.toString()).records(Shop.class).keyBy(Shop::shop);
                Map<String, Long> expected = new HashMap<>();
                long pairs = 0;
                long alone = 0;
                for (Sale sale : sales) {
                    long met = 0;
                    for (Shop shop : shops) {
                        if (shop.shop() == sale.shop()) {
                            expected.merge(shop.city(), sale.cents(), Long::sum);
                            met++;
                        }
                    }
                    pairs += met;
                    alone += met == 0 ? 1 : 0;
                }
                KeyedDataset<Integer, Pair<Sale, Shop>> joined = left.join(right);
                assertThat(joined.count()).isEqualTo(pairs);
                assertThat(left.leftOuterJoin(right).count()).isEqualTo(pairs + alone);
                assertThat(right.join(left).count()).isEqualTo(pairs);
                assertThat(left.semiJoin(right).count()).isEqualTo(sales.size() - alone);
                assertThat(left.antiJoin(right).count()).isEqualTo(alone);
                assertThat(left.subtractByKey(right).count()).isEqualTo(alone);
                assertThat(joined.take(1_000)).isEqualTo(joined.collect().subList(0, 1_000));
                assertThat(joined.take(Integer.MAX_VALUE)).hasSize((int) pairs);
                assertThat(cluster.events(EngineEvent.WriterChosen.class))
                        .as("what was shuffled")
                        .isEmpty();
                KeyedDataset<String, Long> byCity = joined.map(row -> row.value())
                        .keyBy(row -> row.value().city())
                        .mapValues(row -> row.key().cents())
                        .reduceByKey(Long::sum);
                assertThat(byCity.collectAsMap()).isEqualTo(expected);
                assertThat(byCity.collectAsMap()).as("again").isEqualTo(expected);
                assertThat(joined.collect()).hasSize((int) pairs);
                assertThat(joined.sortByKey().collect()).hasSize((int) pairs);
                Optional<Long> sum =
                        joined.map(row -> row.value().key().cents()).reduce(Long::sum);
                assertThat(sum.orElse(0L))
                        .isEqualTo(expected.values().stream()
                                .mapToLong(Long::longValue)
                                .sum());
            }
        });
    }

    @Test
    void aWrittenJoinIsBroadcastIfThatKeepsTheNumberOfFiles() throws IOException {
        Path large = Files.createDirectory(directory.resolve("sales"));
        for (int file = 0; file < 2; file++) {
            write(large.resolve(file + ".csv"), "shop,cents", Collections.nCopies(5_000, new Sale(file, 1)));
        }
        Path small = write(directory.resolve("shops.csv"), "shop,city", List.of(new Shop(1, "Rome")));
        for (int more = 0; more < 2; more++) {
            int partitions = 2 + more;
            String[] settings = {
                "evenkeel.join.broadcast.minOtherFiles",
                "10k",
                "evenkeel.default.parallelism",
                "" + partitions,
                "evenkeel.adaptive.split.minRecords", // splitting the hot key would add files
                "1000000",
                "evenkeel.text.minSplitSize",
                "20k"
            };
            try (TestCluster cluster =
                    TestCluster.of(1, 2, Files.createDirectory(directory.resolve("local" + more)), settings)) {
                EngineSession session = cluster.session();
                Dataset<Sale> sales = session.csv(large.toString()).records(Sale.class);
                Dataset<String> cities = sales.keyBy(Sale::shop)
                        .join(session.csv(small.toString()).records(Shop.class).keyBy(Shop::shop))
                        .map(row -> row.value().right().city());
                Path output = directory.resolve("out" + more);
                cities.saveAsTextFile(output.toString());
                assertThat(sales.numPartitions()).isEqualTo(2);
                assertThat(cluster.events(EngineEvent.WriterChosen.class))
                        .as("shuffles")
                        .hasSize(2 * more);
                try (Stream<Path> files = Files.list(output)) {
                    assertThat(files.filter(
                                    file -> file.getFileName().toString().startsWith("part-")))
                            .hasSize(partitions);
                }
                assertThat(session.textFile(output.toString()).countByValue()).isEqualTo(Map.of("Rome", 5_000L));
            }
        }
    }

    @Test
    void aFunctionBelowABroadcastSemiJoinRunsOnceForTheSampleAndTheSort() throws IOException {
        List<Sale> sales =
                IntStream.range(0, 3_000).mapToObj(i -> new Sale(i % 10, i)).toList();
        Path large = write(directory.resolve("sales.csv"), "shop,cents", sales);
        Path small = write(directory.resolve("shops.csv"), "shop,city", List.of(new Shop(1, "Rome")));
        try (TestCluster cluster = cluster(directory)) {
            EngineSession session = cluster.session();
            LongAccumulator calls = session.longAccumulator("calls");
            Dataset<Sale> counted = session.csv(large.toString())
                    .records(Sale.class)
                    .map(sale -> {
                        calls.add(1);
                        return sale;
                    });
            Dataset<Sale> sorted = counted.keyBy(Sale::shop)
                    .semiJoin(session.csv(small.toString()).records(Shop.class).keyBy(Shop::shop))
                    .values()
                    .sortBy(Sale::cents);
            assertThat(sorted.collect())
                    .isEqualTo(sales.stream().filter(sale -> sale.shop() == 1).toList());
            assertThat(calls.value()).isEqualTo(sales.size());
        }
    }

    /** What conditions leave of a large file is a small side too. */
    @Test
    void aSideMayBeSmallBehindItsConditions() throws IOException {
        Random random = new Random(3);
        List<Sale> sales = new ArrayList<>();
        for (int i = 0; i < 60_000; i++) {
            sales.add(new Sale(i, random.nextInt(1_000)));
        }
        Path file = write(directory.resolve("sales.csv"), "shop,cents", sales);
        String[] settings = {"evenkeel.join.broadcast.minOtherFiles", "10k", "evenkeel.join.broadcast.maxFiles", "50k"};
        try (TestCluster cluster = TestCluster.of(2, 2, directory, settings)) {
            Dataset<Sale> all = cluster.session().csv(file.toString()).records(Sale.class);
            Set<Long> wanted = Set.of(7L, 8L);
            long expected =
                    sales.stream().filter(sale -> wanted.contains(sale.cents())).count();
            KeyedDataset<Integer, Sale> some =
                    all.filter(sale -> wanted.contains(sale.cents())).keyBy(Sale::shop);
            assertThat(all.keyBy(Sale::shop).join(some).count()).isEqualTo(expected);
            assertThat(some.join(all.keyBy(Sale::shop)).count()).isEqualTo(expected);
            KeyedDataset<Integer, String> mappedRows = cluster.session()
                    .csv(file.toString())
                    .records()
                    .filter(row -> wanted.contains(row.getLong("cents")))
                    .mapToPair(row -> Pair.of(row.getInt("shop"), "cheap"))
                    .filter(pair -> pair.key() >= 0)
                    .mapToPair(pair -> pair);
            assertThat(all.keyBy(Sale::shop).join(mappedRows).count()).isEqualTo(expected);
            assertThat(cluster.events(EngineEvent.WriterChosen.class))
                    .as("what was shuffled")
                    .isEmpty();
            KeyedDataset<Integer, Sale> most =
                    all.filter(sale -> sale.cents() > 100).keyBy(Sale::shop);
            assertThat(all.keyBy(Sale::shop).join(most).count())
                    .isEqualTo(sales.stream().filter(sale -> sale.cents() > 100).count());
            assertThat(cluster.events(EngineEvent.WriterChosen.class)).isNotEmpty();
        }
    }
}
