package io.evenkeel.internal.scheduler.skew;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How many rows are shuffled for a join one side of which conditions leave a part of. */
@Tag("large")
class AddRuntimeFilterTest {

    private static final int SALES = 40_000;
    private static final int SHOPS = 10_000;

    @TempDir
    private Path directory;

    record Sale(int shop, long cents) {}

    /** Counts the rows of a join of a hundredth of the shops with all sales; gives how many rows were shuffled for it. */
    private long shuffled(boolean isDeterminate, String... settings) throws IOException {
        Path sales = write("sales.csv", SALES);
        Path shops = write("shops.csv", SHOPS);
        try (TestCluster cluster = TestCluster.of(2, 2, directory, settings)) {
            EngineSession session = cluster.session();
            LongAccumulator asked = session.longAccumulator("asked");
            Dataset<Sale> some = session.csv(shops.toString())
                    .records(Sale.class)
                    .filter(shop -> {
                        asked.add(1);
                        return shop.shop() % 100 == 0;
                    });
            Dataset<?> joined = session.csv(sales.toString())
                    .records(Sale.class)
                    .keyBy(Sale::shop)
                    .join((isDeterminate ? some : some.indeterminate()).keyBy(Sale::shop));

            assertThat(joined.count()).isEqualTo(SALES / 100);
            assertThat(joined.count()).as("again").isEqualTo(SALES / 100);
            assertThat(asked.value()).as("calls of the condition").isEqualTo(SHOPS);
            return shuffledRows(cluster);
        }
    }

    private Path write(String name, int rows) throws IOException {
        StringBuilder text = new StringBuilder("shop,cents\n");
        IntStream.range(0, rows)
                .forEach(row -> text.append(row % SHOPS).append(',').append(row).append('\n'));
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void rowsWhoseKeysTheOtherSideHasNotAreDropped() throws IOException {
        assertThat(shuffled(true, "evenkeel.join.keyFilter.minOtherFiles", "0b"))
                .isBetween((SALES + SHOPS) / 100L, (SALES + SHOPS) / 50L);
    }

    @Test
    void aSemiJoinWithAMuchSmallerSideNeedsNoCondition() throws IOException {
        try (TestCluster cluster = TestCluster.of(2, 2, directory, "evenkeel.join.keyFilter.minOtherFiles", "0b")) {
            Dataset<Sale> sales =
                    cluster.session().csv(write("sales.csv", SALES).toString()).records(Sale.class);
            Dataset<Sale> shops = cluster.session()
                    .csv(write("shops.csv", SHOPS / 100).toString())
                    .records(Sale.class);

            assertThat(sales.keyBy(Sale::shop).semiJoin(shops.keyBy(Sale::shop)).count())
                    .isEqualTo(SALES / 100);
            assertThat(shuffledRows(cluster)).isBetween((SALES + SHOPS) / 100L, (SALES + SHOPS) / 50L);
        }
    }

    @Test
    void onlyAFilterThatTheOtherSideHasNotPassedCounts() throws IOException {
        try (TestCluster cluster = TestCluster.of(
                2,
                2,
                directory,
                "evenkeel.join.keyFilter.minOtherFiles",
                "0b",
                "evenkeel.optimizer.excludedRules",
                "BroadcastSmallSide")) {
            Dataset<Sale> all =
                    cluster.session().csv(write("sales.csv", SALES).toString()).records(Sale.class);
            Dataset<Sale> some = all.filter(sale -> sale.shop() % 100 == 0).cache();
            Dataset<Sale> others = all.filter(sale -> sale.shop() % 100 == 1);

            assertThat(isFiltered(some, some)).isFalse();
            assertThat(isFiltered(others, others)).isFalse();
            assertThat(isFiltered(some, some.distinct())).isFalse();
            assertThat(isFiltered(some, some.union(some))).isFalse();
            assertThat(isFiltered(all, some.union(all))).isFalse();
            assertThat(isFiltered(some, some.filter(sale -> sale.cents() < 500)))
                    .isTrue();
            assertThat(isFiltered(some, others)).isTrue();
            assertThat(isFiltered(all, some.union(others))).isTrue();
            assertThat(isFiltered(all.union(some), some)).isTrue();
        }
    }

    private static boolean isFiltered(Dataset<Sale> left, Dataset<Sale> right) {
        return left.join(right, Sale::shop, Sale::shop, (first, second) -> first)
                .explain()
                .contains("runtime filter");
    }

    record Edge(long from, long to) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pathsThatCloseNoTriangleAreNotShuffled(boolean isSemiJoin) {
        SplittableRandom random = new SplittableRandom(1);
        List<Edge> graph = Stream.generate(() -> new Edge(random.nextInt(1_000), random.nextInt(1_000)))
                .limit(20_000)
                .distinct()
                .toList();
        Set<Edge> kept = graph.stream().filter(edge -> edge.from() < edge.to()).collect(Collectors.toSet());
        long triangles = kept.stream()
                .mapToLong(first -> LongStream.range(first.to(), 1_000)
                        .filter(last -> kept.contains(new Edge(first.to(), last))
                                && kept.contains(new Edge(first.from(), last)))
                        .count())
                .sum();
        try (TestCluster cluster = TestCluster.of(2, 2, directory, "evenkeel.join.keyFilter.minOtherFiles", "0b")) {
            Dataset<Edge> edges = cluster.session()
                    .of(graph)
                    .filter(edge -> edge.from() < edge.to())
                    .cache();
            Dataset<Edge> walks =
                    edges.join(edges, Edge::to, Edge::from, (one, next) -> new Edge(one.from(), next.to()));
            Dataset<Edge> paths = walks.filter(walk -> walk.from() != walk.to());

            Dataset<Edge> closed = isSemiJoin
                    ? paths.semiJoin(edges, path -> path, edge -> edge)
                    : paths.join(edges, path -> path, edge -> edge, (path, edge) -> path);

            assertThat(closed.count()).isEqualTo(triangles);
            assertThat(shuffledRows(cluster)).isLessThan(3L * kept.size() + 2 * triangles);
            assertThat(walks.join(edges, Edge::to, Edge::from, (walk, edge) -> edge)
                            .explain())
                    .as("a key of one input closes no cycle")
                    .doesNotContain("runtime filter");
        }
    }

    @Test
    void keysAreNotReadIfTheSizeOfTheirShuffleShowsThatTheyAreTooMany() {
        int rows = 400_000;
        try (TestCluster cluster = TestCluster.of(
                1,
                2,
                directory,
                "evenkeel.join.keyFilter.minOtherFiles",
                "0b",
                "evenkeel.join.keyFilter.maxKeys",
                "200000")) {
            Dataset<Long> all =
                    cluster.session().of(LongStream.range(0, rows).boxed().toList());

            assertThat(all.join(all.filter(key -> key >= 0), key -> key, key -> key, Long::sum)
                            .count())
                    .isEqualTo(rows);
            assertThat(cluster.events(EngineEvent.JobStarted.class))
                    .anyMatch(job -> job.description().startsWith("build Bloom filter"));
            assertThat(cluster.events(EngineEvent.TaskEnded.class)
                            .mapToLong(task -> task.metrics().shuffleRecordsRead())
                            .sum())
                    .isLessThan(2 * rows + rows / 4);
        }
    }

    @Test
    void notWhereTheKeysExceedTheLimitForResults() {
        try (TestCluster cluster = TestCluster.of(
                2,
                2,
                directory,
                "evenkeel.join.keyFilter.minOtherFiles",
                "0b",
                "evenkeel.driver.maxResultSize",
                "8k")) {
            Dataset<Long> all =
                    cluster.session().of(LongStream.range(0, SALES).boxed().toList());

            assertThat(all.join(all.filter(key -> key < SHOPS), key -> key, key -> key, Long::sum)
                            .count())
                    .isEqualTo(SHOPS);
            assertThat(cluster.events(EngineEvent.JobStarted.class))
                    .anyMatch(job -> job.description().startsWith("build Bloom filter"));
            assertThat(shuffledRows(cluster)).isEqualTo(SALES + SHOPS);
        }
    }

    @Test
    void notWhereFilesAreSmall() throws IOException {
        assertThat(shuffled(true)).isEqualTo(SALES + SHOPS / 100);
    }

    @Test
    void notWhereKeysAreTooMany() throws IOException {
        assertThat(shuffled(
                        true, "evenkeel.join.keyFilter.minOtherFiles", "0b", "evenkeel.join.keyFilter.maxKeys", "99"))
                .isEqualTo(SALES + SHOPS / 100);
    }

    @Test
    void notWhereKeysMayBeOthersTheNextTime() throws IOException {
        assertThat(shuffled(false, "evenkeel.join.keyFilter.minOtherFiles", "0b"))
                .isEqualTo(SALES + SHOPS / 100);
    }

    @Test
    void aCollectionIsFilteredAndItsImpureFunctionsRunOncePerRow() {
        List<Sale> sales = IntStream.range(0, SALES)
                .mapToObj(row -> new Sale(row % SHOPS, row))
                .toList();
        try (TestCluster cluster = TestCluster.of(2, 2, directory, "evenkeel.join.keyFilter.minOtherFiles", "10k")) {
            EngineSession session = cluster.session();
            LongAccumulator calls = session.longAccumulator("calls");
            var shops = session.of(sales.subList(0, SHOPS))
                    .filter(shop -> counted(calls, shop).shop() % 100 == 0)
                    .keyBy(shop -> counted(calls, shop).shop());
            Dataset<Sale> joined = session.of(sales)
                    .keyBy(sale -> counted(calls, sale).shop())
                    .mapValues(sale -> counted(calls, sale))
                    .join(shops)
                    .map(row -> row.value().left());

            assertThat(joined.sortBy(Sale::cents).collect())
                    .isEqualTo(sales.stream()
                            .filter(sale -> sale.shop() % 100 == 0)
                            .toList());
            assertThat(joined.union(joined).count()).isEqualTo(2 * SALES / 100);
            assertThat(calls.value()).isEqualTo(2 * SALES + SHOPS + SHOPS / 100);
            assertThat(shuffledRows(cluster)).isLessThan(SALES / 10);
        }
    }

    private static Sale counted(LongAccumulator calls, Sale sale) {
        calls.add(1);
        return sale;
    }

    private static long shuffledRows(TestCluster cluster) {
        return cluster.events(EngineEvent.TaskEnded.class)
                .mapToLong(task -> task.metrics().shuffleRecordsWritten())
                .sum();
    }
}
