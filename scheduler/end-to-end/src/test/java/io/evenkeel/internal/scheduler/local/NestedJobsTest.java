package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jobs that functions have other threads run, and wait for, while their own tasks hold all slots. */
@Timeout(120)
@Tag("large")
class NestedJobsTest {

    /** What functions reach by a static field, as programs do, by the name of the test's directory. */
    private static final Map<String, EngineSession> SESSIONS = new ConcurrentHashMap<>();

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @AfterEach
    void forget() {
        SESSIONS.remove(directory.toString());
    }

    /** Who runs the job. */
    enum Runner {
        THREAD {
            @Override
            long result(Callable<Long> job) throws Exception {
                FutureTask<Long> task = new FutureTask<>(job);
                new Thread(task).start();
                return task.get();
            }
        },
        POOL {
            @Override
            long result(Callable<Long> job) throws Exception {
                ExecutorService pool = Executors.newFixedThreadPool(2);
                try {
                    return pool.submit(job).get();
                } finally {
                    pool.shutdown();
                }
            }
        },
        COMPLETABLE_FUTURE {
            @Override
            long result(Callable<Long> job) {
                return CompletableFuture.supplyAsync(() -> called(job)).join();
            }
        },
        PARALLEL_STREAM_ELSEWHERE {
            @Override
            long result(Callable<Long> job) throws Exception {
                return THREAD.result(() -> LongStream.range(0, 3)
                        .parallel()
                        .map(number -> called(job))
                        .max()
                        .orElseThrow());
            }
        };

        abstract long result(Callable<Long> job) throws Exception;

        private static long called(Callable<Long> job) {
            try {
                return job.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static EngineSession session(String name) {
        return Objects.requireNonNull(SESSIONS.get(name));
    }

    private static long sum(String session, long rows) {
        return session(session)
                .range(0, rows)
                .keyBy(row -> row % 3)
                .reduceByKey(Long::sum)
                .values()
                .reduce(Long::sum)
                .orElse(0L);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void endWithTheirResults(Runner runner) {
        String name = directory.toString();
        for (int slots : Scale.share(List.of(1, 2), 2, runner)) {
            try (TestCluster cluster = TestCluster.of(1, slots, directory)) {
                SESSIONS.put(name, cluster.session());
                List<Long> sums = cluster.session()
                        .range(0, 5)
                        .map(row -> runner.result(() -> sum(name, row * 100)))
                        .collect();
                assertThat(sums).containsExactly(0L, 4950L, 19900L, 44850L, 79800L);
                assertThat(cluster.session().range(0, 10).count()).isEqualTo(10);
            }
        }
    }

    @Test
    void endWithinEachOther() {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            SESSIONS.put(name, cluster.session());
            assertThat(nested(name, 3)).isEqualTo(8);
        }
    }

    /** A stream's own thread takes part, which is the task's: that one is refused, unless others are faster. */
    @Test
    void aParallelStreamEndsToo() {
        String name = directory.toString();
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            SESSIONS.put(name, cluster.session());
            Throwable refused = catchThrowable(() -> cluster.session()
                    .range(0, 2)
                    .map(row -> LongStream.range(0, 8)
                            .parallel()
                            .map(number -> sum(name, 10))
                            .sum())
                    .collect());
            assertThat(refused == null
                            || String.valueOf(refused.getMessage()).contains("is called by a function in a task"))
                    .as("%s", refused)
                    .isTrue();
            assertThat(cluster.session().range(0, 10).count()).isEqualTo(10);
        }
    }

    /** Two rows at each depth, each of which is as many as there are a step below. */
    private static long nested(String session, int depth) {
        return depth == 0
                ? 1
                : session(session)
                        .range(0, 2)
                        .map(row -> Runner.THREAD.result(() -> nested(session, depth - 1)))
                        .reduce(Long::sum)
                        .orElseThrow();
    }

    /** Tasks that wait for something else keep their slots from their own job, which has no more of them at a time. */
    @Test
    void aJobThatWaitsGetsNoMoreSlots() {
        Switch gate = new Switch("gate" + directory);
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            CompletableFuture<Long> waits = CompletableFuture.supplyAsync(() -> cluster.session()
                    .range(0, 8)
                    .map(row -> {
                        gate.await();
                        return row;
                    })
                    .count());
            assertThat(cluster.session().range(0, 10).count())
                    .as("another job meanwhile")
                    .isEqualTo(10);
            long started = cluster.events(EngineEvent.TaskStarted.class).count();
            long ended = cluster.events(EngineEvent.TaskEnded.class).count();
            assertThat(started - ended).isLessThanOrEqualTo(2);
            gate.open();
            assertThat(waits.join()).isEqualTo(8);
        }
    }
}
