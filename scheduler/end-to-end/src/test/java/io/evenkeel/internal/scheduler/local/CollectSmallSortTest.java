package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver sorts few rows as the shuffle would, and leaves many to it. */
@SuppressWarnings("NullAway") // a sort field may be null
final class CollectSmallSortTest {

    private static final String EXCLUDED = "evenkeel.optimizer.excludedRules";
    private static final List<String> ON_DRIVER = List.of("sample");
    private static final List<String> SHUFFLED = List.of("sample", "collect");

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    record Sale(int id, @Nullable String shop, int cents) {}

    private TestCluster cluster() {
        return TestCluster.of(1, 2, directory, EXCLUDED, "");
    }

    /** Returns the first words of the jobs since the last call. */
    private static List<String> jobs(TestCluster cluster) {
        List<String> jobs = cluster.events(EngineEvent.JobStarted.class)
                .map(job -> job.description().replaceFirst(" .*", ""))
                .toList();
        cluster.forgetEvents();
        return jobs;
    }

    @Test
    void keepsTheOrderOfTiesAtAnySize() {
        TreeSet<Integer> jobCounts = new TreeSet<>();
        try (TestCluster cluster = cluster()) {
            Seeds.each("CollectSmallSortTest#keepsTheOrderOfTiesAtAnySize", 30, seed -> {
                Random random = new Random(seed);
                List<Sale> sales = new ArrayList<>();
                for (int id = random.nextInt(1 << (1 + random.nextInt(15))); id >= 0; id--) {
                    sales.add(
                            0,
                            new Sale(id, random.nextInt(9) == 0 ? null : "s" + random.nextInt(5), random.nextInt(9)));
                }
                Dataset<Sale> rows = cluster.session().of(sales).sortBy(Sale::id);
                assertThat(rows.count()).isEqualTo(sales.size());
                cluster.forgetEvents();
                int limit = random.nextBoolean() ? 9 : 1;
                Dataset<Sale> sorted = (limit == 9 ? rows : rows.filter(sale -> sale.cents() < limit))
                        .orderBy(Ordering.ascending(Sale::shop).nullsLast(), Ordering.descending(Sale::cents));
                List<Sale> expected = sales.stream()
                        .filter(sale -> sale.cents() < limit)
                        .sorted(Comparator.comparing(Sale::shop, Comparator.nullsLast(String::compareTo))
                                .thenComparing(Sale::cents, Comparator.reverseOrder()))
                        .toList();
                assertThat(sorted.collect()).isEqualTo(expected);
                jobCounts.add(jobs(cluster).size());
                assertThat(sorted.collect()).isEqualTo(expected);
                assertThat(jobs(cluster)).containsExactly("collect");
            });
        }
        assertThat(Seeds.isReplay() || jobCounts.size() == 2).as("both paths").isTrue();
    }

    @Test
    void laterActionsDoNotNeedTheSource() throws IOException {
        Path file = Files.write(directory.resolve("lines.txt"), List.of("b", "a", "c"));
        try (TestCluster cluster = cluster()) {
            Dataset<String> lines = cluster.session().textFile(file.toString());
            List<Dataset<String>> sorts =
                    List.of(lines.sortBy(line -> line), lines.distinct().sortBy(line -> line));
            sorts.forEach(sorted -> assertThat(sorted.collect()).containsExactly("a", "b", "c"));
            assertThat(jobs(cluster)).containsExactly("sample", "collect", "sample");
            Files.delete(file);
            sorts.forEach(sorted -> assertThat(sorted.collect()).containsExactly("a", "b", "c"));
        }
    }

    @Test
    void sortsAnAggregationInOneJobUnlessTheRuleIsOff() {
        for (String excluded : List.of("", "CollectSmallSort")) {
            try (TestCluster cluster = TestCluster.of(1, 2, directory, EXCLUDED, excluded)) {
                List<Pair<Long, Long>> sums = cluster.session()
                        .range(0, 9)
                        .keyBy(n -> n % 3)
                        .reduceByKey(Long::sum)
                        .sortByKey()
                        .collect();
                assertThat(sums).containsExactly(Pair.of(0L, 9L), Pair.of(1L, 12L), Pair.of(2L, 15L));
                assertThat(jobs(cluster)).isEqualTo(excluded.isEmpty() ? ON_DRIVER : SHUFFLED);
            }
        }
    }

    @Test
    void shufflesFewRowsOfManyBytes() {
        try (TestCluster cluster = cluster()) {
            List<String> sorted = cluster.session()
                    .range(0, 40)
                    .distinct()
                    .map(n -> "x".repeat(100_000 - n.intValue()))
                    .sortBy(String::length)
                    .collect();
            assertThat(sorted.stream().map(String::length)).hasSize(40).isSorted();
            assertThat(jobs(cluster)).isEqualTo(SHUFFLED);
        }
    }

    @Test
    void shufflesRowsThatFitTheResultLimitOnlyWithoutTheirKeys() {
        try (TestCluster cluster =
                TestCluster.of(1, 2, directory, EXCLUDED, "", "evenkeel.driver.maxResultSize", "100k")) {
            List<Long> sorted = cluster.session()
                    .range(1_000, 2_000)
                    .distinct()
                    .sortBy(n -> "k".repeat(200) + n)
                    .collect();
            assertThat(sorted).isEqualTo(LongStream.range(1_000, 2_000).boxed().toList());
            assertThat(jobs(cluster)).containsExactly("sample", "sample", "collect");
        }
    }

    @Test
    void laterActionsSeeTheSameRowsOfAnImpureInput() {
        try (TestCluster cluster = cluster()) {
            LongAccumulator calls = cluster.session().longAccumulator("calls");
            Dataset<Long> shuffled = cluster.session().range(0, 100).distinct().sortBy(n -> {
                calls.add(1L);
                return Math.random();
            });
            List<Long> first = shuffled.collect();
            assertThat(jobs(cluster)).isEqualTo(ON_DRIVER);
            assertThat(shuffled.take(100)).isEqualTo(first).isEqualTo(shuffled.collect());
            assertThat(calls.value()).isEqualTo(100);
        }
    }

    @Test
    void namesKeysThatCannotBeCompared() {
        try (TestCluster cluster = cluster()) {
            Dataset<Long> sorted = cluster.session().range(0, 9).distinct().orderBy((a, b) -> {
                throw new IllegalStateException("no order of " + a + " and " + b);
            });
            assertThatThrownBy(sorted::collect)
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("cannot be sorted")
                    .hasMessageContaining("no order");
        }
    }
}
