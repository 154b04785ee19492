package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code take} after a sort, against a stable sort of a list. */
class TakeTopRowsTest {
    private static final long ROWS = 10_000;

    @TempDir
    private Path directory;

    private static long key(long row) {
        return row * 7_919 % 101;
    }

    private static List<Long> first(int count, Comparator<Long> ofKeys) {
        return LongStream.range(0, ROWS)
                .boxed()
                .sorted(Comparator.comparing(TakeTopRowsTest::key, ofKeys))
                .limit(count)
                .toList();
    }

    private static long shuffled(TestCluster cluster) {
        long rows = cluster.events(EngineEvent.TaskEnded.class)
                .mapToLong(task -> task.metrics().shuffleRecordsWritten())
                .sum();
        cluster.forgetEvents();
        return rows;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TakeTopRows"})
    void onlyTheBestRowsAreShuffled(String excluded) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.optimizer.excludedRules", excluded)) {
            Dataset<Long> rows = cluster.session().range(0, ROWS);
            Dataset<Long> sorted = rows.sortBy(TakeTopRowsTest::key);
            List<Long> expected = first(150, Comparator.naturalOrder());
            assertThat(sorted.take(0)).isEmpty();
            assertThat(sorted.take(150)).isEqualTo(expected);
            assertThat(sorted.map(row -> row + 1).map(row -> 2 * row).first()).isEqualTo(2);
            assertThat(rows.keyBy(TakeTopRowsTest::key)
                            .sortByKey(Comparator.<Long>reverseOrder())
                            .values()
                            .take(150))
                    .isEqualTo(first(150, Comparator.reverseOrder()));
            assertThat(shuffled(cluster) < ROWS).isEqualTo(excluded.isEmpty());

            assertThat(sorted.filter(row -> key(row) > 50).take(1))
                    .allMatch(row -> key(row) == 51)
                    .hasSize(1);
            cluster.forgetEvents();
            assertThat(sorted.take(150)).isEqualTo(expected);
            assertThat(shuffled(cluster)).as("the sort has run").isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.03, 0.6})
    void theMemorySettingsLimitTheSelectedRows(double fraction) {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                String.valueOf(fraction),
                "evenkeel.default.parallelism",
                "1")) {
            List<Pair<Long, String>> best = cluster.session()
                    .range(0, ROWS)
                    .map(row -> Pair.of(row, "x".repeat(1_000)))
                    .sortBy(row -> key(row.key()))
                    .limit(2_000)
                    .collect();

            assertThat(best.stream().map(Pair::key).toList()).isEqualTo(first(2_000, Comparator.naturalOrder()));
            long shuffled = shuffled(cluster);
            assertThat(shuffled > 2_000).as("%d shuffled rows", shuffled).isEqualTo(fraction < 0.1);
        }
    }

    @Test
    void aRandomOrderIsTheSameForLaterActions() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Long> rows = cluster.session().range(0, ROWS);
            for (Dataset<?> sorted : List.of(
                    rows.sortBy(row -> Math.random()),
                    rows.map(row -> Math.random()).sortBy(row -> row))) {
                assertThat(sorted.take(20)).isEqualTo(sorted.collect().subList(0, 20));
            }
        }
    }
}
