package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cache()} and {@code persist} take effect when their result is ignored. */
class CacheStatementTest {

    private static final int ROWS = 100;

    private TestCluster cluster;
    private EngineSession session;
    private LongAccumulator calls;

    @BeforeEach
    void open(@TempDir Path directory) {
        cluster = TestCluster.of(1, 2, directory);
        session = cluster.session();
        calls = session.longAccumulator("calls");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Dataset<Long> counted(Dataset<Long> rows, LongAccumulator calls) {
        return rows.map(n -> {
            calls.add(1);
            return n;
        });
    }

    private Dataset<Long> rows() {
        return counted(session.range(0, ROWS), calls);
    }

    @Test
    void aCacheThatItsFirstJobReadsTwiceIsComputedOnce() {
        int size = 20_000;
        Dataset<Pair<Long, Boolean>> drawn = counted(session.range(0, size).coalesce(1), calls)
                .map(n -> Pair.of(n, Math.random() < 0.5))
                .cache();

        List<Long> both = drawn.filter(Pair::value)
                .union(drawn.filter(pair -> !pair.value()))
                .map(Pair::key)
                .collect();

        assertThat(both.stream().sorted().toList())
                .isEqualTo(LongStream.range(0, size).boxed().toList());
        assertThat(calls.value()).isEqualTo(size);
    }

    @Test
    void datasetsDerivedBeforeAndAfterReadTheCache() {
        Dataset<Long> rows = rows();
        Dataset<Long> before = rows.map(n -> n + 1);
        KeyedDataset<Long, Long> shuffled = rows.keyBy(n -> n % 10).reduceByKey(Long::sum);
        Dataset<Long> cachedBefore = rows.filter(n -> n < 5).cache();
        rows.cache();
        assertThat(cachedBefore.count()).isEqualTo(5);
        assertThat(before.reduce(Long::sum)).contains(5050L);
        assertThat(shuffled.count()).isEqualTo(10);
        assertThat(rows.take(2)).containsExactly(0L, 1L);
        assertThat(rows.union(before).count()).isEqualTo(2 * ROWS);
        assertThat(rows.sample(false, 1, 7).count()).isEqualTo(ROWS);
        assertThat(rows.localCheckpoint().count()).isEqualTo(ROWS);
        assertThat(calls.value()).isEqualTo(ROWS);
        assertThat(before.explain()).contains("4 of 4 in store", "UseCachedData");
    }

    @Test
    void operationsThatReadTheirInputTwiceUseALaterCache() {
        Dataset<Long> rows = rows();
        Dataset<Long> sorted = rows.sortBy(n -> -n);
        Dataset<?> product = rows.cartesian(session.range(0, 4));
        rows.cache();
        assertThat(sorted.first()).isEqualTo(ROWS - 1L);
        assertThat(session.storage())
                .as("the temporary cache of the sort is gone")
                .hasSize(2);
        assertThat(product.count()).isEqualTo(4 * ROWS);
        assertThat(rows.sortBy(n -> n).explain()).doesNotContain("DISK_ONLY");
        assertThat(calls.value()).isEqualTo(ROWS);
    }

    @Test
    void keyedDatasetsCacheTheirKeysAndValues() {
        LongAccumulator functions = session.longAccumulator("functions");
        KeyedDataset<Long, Long> keyed = rows().keyBy(n -> {
                    functions.add(1);
                    return n % 10;
                })
                .mapValues(n -> {
                    functions.add(1);
                    return 2 * n;
                });
        KeyedDataset<Long, Long> before = keyed.mapValues(n -> n + 1).reduceByKey(Long::sum);
        keyed.persist(StorageLevel.MEMORY_AND_DISK);
        assertThat(before.collectAsMap()).containsEntry(0L, 910L).hasSize(10);
        assertThat(keyed.keys().reduce(Long::sum)).contains(450L);
        assertThat(keyed.values().reduce(Long::sum)).contains(9900L);
        assertThat(keyed.flatMapValues(n -> List.of(n, n)).count()).isEqualTo(2 * ROWS);
        assertThat(keyed.sortByKey().first()).isEqualTo(new Pair<>(0L, 0L));
        assertThat(keyed.semiJoin(keyed).count()).isEqualTo(ROWS);
        assertThat(keyed.lookup(3L)).hasSize(10);
        assertThat(calls.value()).isEqualTo(ROWS);
        assertThat(functions.value()).isEqualTo(2 * ROWS);
        assertThat(session.storage()).hasSize(1);
    }

    @Test
    void cachedKeysDoNotServeOtherUsesOfTheirImpureFunction() {
        LongAccumulator keys = session.longAccumulator("keys");
        SerializableFunction<Long, Long> key = n -> {
            keys.add(1);
            return n % 10;
        };
        Dataset<Long> rows = session.range(0, ROWS);
        KeyedDataset<Long, Long> keyed = rows.keyBy(key);
        assertThat(keyed.cache().count()).isEqualTo(ROWS);
        assertThat(keyed.groupByKey().count()).isEqualTo(10);
        assertThat(keys.value()).isEqualTo(ROWS);

        List<Dataset<?>> others = List.of(
                rows.keyBy(key),
                rows.groupBy(key),
                rows.distinctBy(key),
                rows.sortBy(key),
                rows.semiJoin(rows, key, n -> n));
        for (Dataset<?> other : others) {
            long before = keys.value();
            assertThat(other.collect()).isNotEmpty();
            assertThat(keys.value() - before).as(other.explain()).isEqualTo(ROWS);
        }
    }

    @Test
    void unpersistWorksOnTheDatasetAndOnTheResult() {
        Dataset<Long> rows = rows();
        Dataset<Long> result = rows.cache();
        assertThat(result.count() + rows.count()).isEqualTo(2 * ROWS);
        rows.unpersist();
        rows.unpersist();
        assertThat(session.storage()).isEmpty();
        assertThat(result.count() + rows.count()).isEqualTo(2 * ROWS);
        assertThat(calls.value()).isEqualTo(3 * ROWS);

        result.persist(StorageLevel.DISK_ONLY);
        assertThat(result.count() + rows.count()).isEqualTo(2 * ROWS);
        assertThat(calls.value()).isEqualTo(4 * ROWS);
        result.unpersist();
        assertThat(session.storage()).isEmpty();
        assertThat(rows.count()).isEqualTo(ROWS);
        assertThat(calls.value()).isEqualTo(5 * ROWS);
    }

    @Test
    void shuffleOutputSurvivesCacheAndUnpersist() {
        Dataset<Long> rows = rows();
        Dataset<Long> early = rows.repartition(3);
        Dataset<Long> late = rows.repartition(5);
        early.count();
        rows.cache();
        early.count();
        assertThat(calls.value()).isEqualTo(ROWS);
        late.count();
        rows.unpersist();
        assertThat(early.union(late).count()).isEqualTo(2 * ROWS);
        assertThat(calls.value()).isEqualTo(2 * ROWS);
    }

    @Test
    void cachingDoesNotChangeAnEarlierSplit() {
        Dataset<Long> rows = rows().filter(n -> n % 3 != 0);
        List<Dataset<Long>> halves = rows.randomSplit(new double[] {1, 1}, 5);
        List<Long> all = new ArrayList<>(halves.get(0).collect());
        rows.cache();
        all.addAll(halves.get(1).collect());
        assertThat(all).containsExactlyInAnyOrderElementsOf(rows.collect());
    }

    @Test
    void theCacheLastsWhileOnlyADerivedDatasetIsReachable() {
        KeyedDataset<Long, Long> derived = cachedAndMapped(rows());
        for (int round = 0; round < 3; round++) {
            assertThat(derived.count()).isEqualTo(ROWS);
            System.gc();
        }
        assertThat(calls.value()).isEqualTo(ROWS);
    }

    private static KeyedDataset<Long, Long> cachedAndMapped(Dataset<Long> rows) {
        KeyedDataset<Long, Long> keyed = rows.keyBy(n -> n % 10).mapValues(n -> n + 1);
        keyed.cache();
        return keyed.mapValues(n -> -n);
    }

    private record Modelled(KeyedDataset<Long, Long> rows, List<Pair<Long, Long>> expected) {}

    @Test
    void randomStatementsNeverChangeRows() {
        Seeds.each("CacheStatementTest", 8, seed -> {
            Random random = new Random(seed);
            List<Modelled> all = new ArrayList<>(List.of(new Modelled(
                    session.range(0, 30).keyBy(n -> n % 7),
                    LongStream.range(0, 30).mapToObj(n -> new Pair<>(n % 7, n)).toList())));
            List<Dataset<?>> persisted = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                Modelled some = all.get(random.nextInt(all.size()));
                int choice = random.nextInt(10);
                if (choice < 4) {
                    all.add(derive(some, all.get(random.nextInt(all.size())), random));
                } else if (choice < 6) {
                    all.add(new Modelled(some.rows().cache(), some.expected()));
                    persisted.add(some.rows());
                } else if (choice < 7 && !persisted.isEmpty()) {
                    persisted.get(random.nextInt(persisted.size())).unpersist();
                } else {
                    assertThat(some.rows().collect()).containsExactlyInAnyOrderElementsOf(some.expected());
                }
            }
        });
    }

    private static Modelled derive(Modelled left, Modelled right, Random random) {
        long offset = random.nextInt(100);
        Function<Pair<Long, Long>, Long> key = Pair::key;
        return switch (random.nextInt(4)) {
            case 0 ->
                new Modelled(
                        left.rows().mapValues(n -> 3 * n + offset),
                        left.expected().stream()
                                .map(row -> new Pair<>(row.key(), 3 * row.value() + offset))
                                .toList());
            case 1 -> {
                Map<Long, Long> sums = left.expected().stream().collect(Collectors.toMap(key, Pair::value, Long::sum));
                yield new Modelled(
                        left.rows().reduceByKey(Long::sum),
                        sums.entrySet().stream()
                                .map(sum -> new Pair<>(sum.getKey(), sum.getValue()))
                                .toList());
            }
            case 2 ->
                new Modelled(
                        left.rows().union(right.rows()),
                        Stream.concat(left.expected().stream(), right.expected().stream())
                                .toList());
            default -> new Modelled(left.rows().semiJoin(right.rows()), left.expected()); // all have the same keys
        };
    }
}
