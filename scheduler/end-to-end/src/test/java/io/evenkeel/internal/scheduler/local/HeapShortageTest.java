package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import java.nio.file.Path;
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
