package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task for which the heap is too small. */
class HeapShortageTest {

    @Test
    void theErrorSaysWhatToDo(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            EngineException failure = catchThrowableOfType(
                    EngineException.class,
                    () -> cluster.session()
                            .range(0, 1)
                            .map(row -> new long[Integer.MAX_VALUE - 8].length)
                            .collect());
            assertThat(failure.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
            assertThat(failure)
                    .hasMessageContaining("--driver-memory")
                    .hasMessageContaining("current record: 0")
                    .hasRootCauseInstanceOf(OutOfMemoryError.class);
            assertThat(cluster.session().range(0, 5).count()).isEqualTo(5);
        }
    }

    @Test
    void whatCanNotFitIsNotTriedAgainAndTheErrorSaysHowLargeTheGroupIs(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(1, 1, directory, "evenkeel.task.maxFailures", "4")) {
            EngineException failure = catchThrowableOfType(
                    EngineException.class,
                    () -> cluster.session()
                            .range(0, 12_345)
                            .keyBy(row -> "hot")
                            .groupByKey()
                            .withPartitions(1)
                            .mapValues(group -> new long[Integer.MAX_VALUE - 8].length)
                            .collect());
            assertThat(failure.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
            assertThat(failure).hasMessageContaining("(hot, 12345 values)");
            assertThat(cluster.events(EngineEvent.TaskEnded.class)
                            .filter(ended -> ended.problem().isPresent()))
                    .hasSize(1);
        }
    }

    /** The first reducer holds the state of its key until the second has failed for lack of memory. */
    @Test
    void twoStatesThatDoNotFitTogetherAreBuiltInTurn(@TempDir Path directory) {
        Switch failed = new Switch("a state had no memory beside another");
        ExecutorSize size = new ExecutorSize(1, 2, ByteSize.ofMib(450));
        try (TestCluster cluster =
                TestCluster.of(size, directory, "evenkeel.task.maxFailures", "1", "evenkeel.memory.fraction", "0.16")) {
            cluster.session().addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded ended
                        && ended.problem().isPresent()) {
                    failed.open();
                }
            });

            List<Integer> lengths = cluster.session()
                    .range(0, 64)
                    .repartition(32)
                    .mapToPair(id -> Pair.of(id % 2, "x".repeat(1 << 17)))
                    .reduceByKey(String::concat)
                    .withPartitions(2)
                    .map(row -> {
                        failed.await();
                        return row.value().length();
                    })
                    .collect();

            assertThat(lengths).containsExactly(32 << 17, 32 << 17);
            assertThat(cluster.events(EngineEvent.TaskEnded.class).flatMap(ended -> ended.problem().stream()))
                    .isNotEmpty()
                    .allSatisfy(problem -> assertThat(problem.toString()).contains("of execution memory"));
        }
    }

    @Test
    void besideOtherTasksItIsTriedOnceMore(@TempDir Path directory) {
        Switch failed = new Switch("a task had no memory beside another");
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.task.maxFailures", "4")) {
            cluster.session().addListener(event -> {
                if (event instanceof EngineEvent.TaskEnded ended
                        && ended.problem().isPresent()) {
                    failed.open();
                }
            });
            EngineException failure = catchThrowableOfType(
                    EngineException.class,
                    () -> cluster.session()
                            .range(0, 2)
                            .coalesce(2)
                            .map(row -> {
                                if (row == 0) {
                                    failed.await();
                                    return 0;
                                }
                                return new long[Integer.MAX_VALUE - 8].length;
                            })
                            .collect());
            assertThat(failure.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
            assertThat(cluster.events(EngineEvent.TaskStarted.class)
                            .filter(started -> started.task().partition().value() == 1))
                    .hasSize(2);
        }
    }
}
