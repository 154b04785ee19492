package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Programs build plans in loops: neither the depth of a plan nor the number of ways through it keeps a job from its rows. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("large")
class DeepPlansTest {

    private TestCluster cluster;
    private EngineSession session;

    @BeforeAll
    void open(@TempDir(factory = MemoryDirectory.class) Path directory) {
        cluster = TestCluster.of(1, 2, directory);
        session = cluster.session();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private Dataset<Long> again(int times, UnaryOperator<Dataset<Long>> step) {
        Dataset<Long> rows = session.range(0, 10);
        for (int i = 0; i < times; i++) {
            rows = step.apply(rows);
        }
        return rows;
    }

    private static List<Long> from(long first) {
        return LongStream.range(first, first + 10).boxed().toList();
    }

    @Test
    void tenThousandOperators() {
        assertThat(again(10_000, rows -> rows.map(row -> row + 1)).collect()).isEqualTo(from(10_000));
        assertThat(again(
                                2500,
                                rows -> rows.map(row -> row + 1)
                                        .filter(row -> row > 0)
                                        .flatMap(List::of)
                                        .mapMulti((row, out) -> out.accept(row)))
                        .collect())
                .isEqualTo(from(2500));
    }

    @Test
    void tenThousandIteratorsWithinEachOther() {
        assertThat(again(10_000, rows -> rows.mapPartitions(iterator -> iterator))
                        .collect())
                .isEqualTo(from(0));
    }

    @Test
    @Tag("scaled")
    void aLongChainOfCachedDatasets() {
        int depth = Scale.of(500, 1000);
        assertThat(again(depth, rows -> rows.map(row -> row + 1).cache()).collect())
                .isEqualTo(from(depth));
    }

    @Test
    void thousandsOfUnions() {
        LongAccumulator seen = session.longAccumulator("seen");
        Dataset<Long> left = session.of(List.of(0L));
        Dataset<Long> right = session.of(List.of(0L));
        for (long i = 1; i < 3000; i++) {
            left = left.union(session.of(List.of(i)));
            right = session.of(List.of(i)).union(right);
        }
        List<Long> all = LongStream.range(0, 3000).boxed().toList();
        assertThat(left.map(row -> {
                            seen.add(1);
                            return row;
                        })
                        .collect())
                .isEqualTo(all);
        assertThat(seen.value()).isEqualTo(3000);
        assertThat(right.coalesce(3).sortBy(row -> row).collect()).isEqualTo(all);
    }

    @Test
    @Tag("scaled")
    void unionsAndOtherOperatorsInTurn() {
        int depth = Scale.of(300, 1000);
        Dataset<Long> rows = session.of(List.of(0L));
        for (long i = 1; i < depth; i++) {
            rows = rows.union(session.of(List.of(i))).coalesce(2).map(row -> row + 1);
        }
        // row i went through the maps from the i-th on
        assertThat(rows.collect()).hasSize(depth).containsOnly(depth - 1L, (long) depth);
    }

    @Test
    void hundredsOfShuffles() {
        Dataset<Long> rows = again(
                300,
                last -> last.keyBy(row -> row)
                        .reduceByKey(Long::sum)
                        .withPartitions(2)
                        .map(pair -> pair.key() + 1));
        assertThat(rows.collect()).containsExactlyInAnyOrderElementsOf(from(300));
    }

    @Test
    void thousandsOfShufflesAreExplained() {
        Dataset<Long> rows = again(3000, last -> last.repartition(2));
        assertThat(rows.explain()).contains("stage 3000: explain at the action");
    }

    @Test
    void thousandsOfFunctionsOfValues() {
        KeyedDataset<Long, Long> rows = session.range(0, 10).keyBy(row -> row);
        for (int i = 0; i < 5000; i++) {
            rows = rows.mapValues(value -> value + 1);
        }
        assertThat(rows.reduceByKey(Long::sum).values().collect()).containsExactlyInAnyOrderElementsOf(from(5000));
        assertThat(rows.flatMapValues(List::of).values().collect()).isEqualTo(from(5000));
    }

    @Test
    void aThousandReductionsInPlace() {
        KeyedDataset<Long, Long> rows = session.range(0, 10).keyBy(row -> row);
        for (int i = 0; i < 1000; i++) {
            rows = rows.mapValues(value -> value + 1).reduceByKey(Long::sum);
        }
        assertThat(rows.values().collect()).containsExactlyInAnyOrderElementsOf(from(1000));
    }

    /** Each dataset is read twice by the next: there are 2^100 ways to the first one. */
    @Test
    void oneDatasetOnManyWays() {
        assertThat(again(100, rows -> rows.zip(rows.map(row -> row + 1)).map(pair -> pair.value()))
                        .collect())
                .isEqualTo(from(100));
        assertThat(again(
                                100,
                                rows -> rows.filter(row -> row % 2 == 0)
                                        .union(rows.filter(row -> row % 2 == 1))
                                        .coalesce(2))
                        .collect())
                .containsExactlyInAnyOrderElementsOf(from(0));
        KeyedDataset<Long, Long> joined = session.range(0, 10).keyBy(row -> row);
        for (int i = 0; i < 100; i++) {
            joined = joined.join(joined).mapValues(pair -> pair.key() + 1);
        }
        assertThat(joined.values().collect()).containsExactlyInAnyOrderElementsOf(from(100));
        assertThat(joined.explain()).contains("…");
    }
}
