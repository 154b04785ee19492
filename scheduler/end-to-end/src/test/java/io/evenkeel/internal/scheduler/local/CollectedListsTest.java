package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of {@code collectToList} takes execution memory, of which these executors have about 13 MB. */
final class CollectedListsTest {

    private static TestCluster start(Path directory) {
        return TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)), directory, "evenkeel.default.parallelism", "2");
    }

    private static String value(long row) {
        return "x".repeat(200) + row;
    }

    private static KeyedDataset<Long, List<String>> lists(TestCluster cluster, long rows, long keys) {
        return cluster.session()
                .range(0, rows)
                .mapToPair(row -> Pair.of(row % keys, value(row)))
                .aggregate(Aggregators.<String>collectToList());
    }

    @Test
    void aListLargerThanExecutionMemoryIsRefused(@TempDir Path directory) {
        try (TestCluster cluster = start(directory)) {
            EngineException failure = catchThrowableOfType(
                    EngineException.class,
                    () -> lists(cluster, 100_000, 1).mapValues(List::size).collect());

            assertThat(failure.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
            assertThat(failure).hasMessageContaining("the list of one key's values needs");
            assertThat(lists(cluster, 5, 1).mapValues(List::size).collect()).containsExactly(Pair.of(0L, 5));
        }
    }

    @Test
    void listsThatFitOneAtATimeAreComplete(@TempDir Path directory) {
        long rows = 200_000;
        long keys = 8;
        try (TestCluster cluster = start(directory)) {
            List<Boolean> isRight = lists(cluster, rows, keys)
                    .map(list -> list.value()
                            .equals(LongStream.iterate(list.key(), row -> row < rows, row -> row + keys)
                                    .mapToObj(CollectedListsTest::value)
                                    .toList()))
                    .collect();

            assertThat(isRight).hasSize((int) keys).containsOnly(true);
            assertThat(cluster.spills()).isPositive();
        }
    }
}
