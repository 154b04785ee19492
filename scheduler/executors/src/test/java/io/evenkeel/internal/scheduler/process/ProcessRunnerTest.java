package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What programs ask of a session, on executors that are processes. */
@Timeout(120)
@Tag("integration")
class ProcessRunnerTest {

    private static EngineSession session;

    @BeforeAll
    static void start() {
        session = EngineSession.builder().master("local-cluster[2,1,256]").build();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static long pid() {
        return ProcessHandle.current().pid();
    }

    @Test
    void tasksRunInOtherProcesses() {
        Set<Long> pids = new TreeSet<>(
                session.range(0, 100).repartition(8).map(row -> pid()).collect());
        assertThat(pids).hasSizeBetween(1, 2).doesNotContain(pid());
    }

    private static List<String> collectors() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    @Test
    void executorsMayHaveAnotherCollectorThanTheDriver() {
        assertThat(collectors()).containsExactly("-XX:+UseParallelGC");
        try (EngineSession other = EngineSession.builder()
                .master("local-cluster[1,1,256]")
                .config("evenkeel.executor.extraJavaOptions", "-Da=b -XX:+UseSerialGC")
                .build()) {
            assertThat(other.range(0, 1).flatMap(row -> collectors()).collect()).containsExactly("-XX:+UseSerialGC");
        }
    }

    private record StoredHash(List<Object> parts, int hash) {
        StoredHash(List<Object> parts) {
            this(parts, parts.hashCode());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof StoredHash same && same.parts.equals(parts);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    @Test
    void keyWhoseHashDiffersBetweenProcessesIsRejected() {
        Dataset<Long> rows = session.range(0, 100);
        // The first key of the task has no enum.
        assertThatThrownBy(() -> rows.keyBy(row -> new StoredHash(List.of(row == 77 ? DayOfWeek.MONDAY : "none")))
                        .countByKey())
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("several JVMs")
                .hasMessageContaining("DayOfWeek");
        assertThat(rows.keyBy(row -> new StoredHash(List.of(DayOfWeek.MONDAY.name())))
                        .countByKey())
                .containsOnly(Map.entry(new StoredHash(List.of("MONDAY")), 100L));
    }

    @Test
    void theWebUiShowsTheThreadOfATaskInAnotherProcess() throws IOException {
        // Other tests replace the executors of the shared session, which changes their ids.
        try (EngineSession own = EngineSession.builder()
                .master("local-cluster[1,1,256]")
                .config("evenkeel.ui.enabled", "true")
                .build()) {
            URI ui = own.livePage().orElseThrow();
            assertThat(own.range(0, 1).count()).isEqualTo(1);
            Awaitility.await().until(() -> get(ui).contains("/applications/local-"));
            URI threads =
                    ui.resolve(get(ui).replaceFirst("(?s).*?(/applications/local-[0-9]+/).*", "$1executors/0/threads"));
            // The task asks for the dump itself, so it is running when the dump is taken.
            List<String> dumps = own.range(0, 1).map(row -> get(threads)).collect();
            assertThat(dumps.get(0)).containsPattern("Task [0-9]+.0 in stage").contains("ProcessRunnerTest.get(");
        }
    }

    private static String get(URI address) throws IOException {
        try (InputStream in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shufflesAndAddsToAccumulators() {
        LongAccumulator seen = session.longAccumulator("seen");
        Dataset<Long> rows = session.range(0, 10_000).map(row -> {
            seen.add(1);
            return row % 100;
        });
        assertThat(rows.keyBy(row -> row).countByKey()).hasSize(100).containsEntry(7L, 100L);
        assertThat(seen.value()).isEqualTo(10_000);
    }

    @Test
    void keepsDatasetsAndFetchesBroadcastValues() {
        Broadcast<List<Long>> values = session.broadcast(List.of(1L, 2L, 3L));
        Dataset<Long> kept = session.range(0, 1000)
                .repartition(4)
                .map(row -> row + values.value().get(2))
                .persist(StorageLevel.MEMORY_ONLY);
        long sum = LongStream.range(3, 1003).sum();
        for (int i = 0; i < 3; i++) {
            assertThat(kept.collect().stream().mapToLong(row -> row).sum()).isEqualTo(sum);
        }
        assertThat(kept.union(kept).repartition(3).count()).isEqualTo(2000);
        assertThat(session.storage()).last().satisfies(stored -> {
            assertThat(stored.memoryBytes()).isGreaterThan(1000);
            assertThat(stored.diskBytes()).isZero();
        });
        kept.unpersist();
        assertThat(kept.count()).isEqualTo(1000);
    }

    /** Each side takes about 16 MB as objects, and a sixth of an executor's heap has room for two. */
    @Test
    void theBuildSidesOfOneStageShareALimit() {
        long keys = 15_000;
        KeyedDataset<Long, String> names =
                session.range(0, keys).keyBy(row -> row).mapValues(row -> row + "x".repeat(1000));
        KeyedDataset<Long, Long> facts =
                session.range(0, 2 * keys).keyBy(row -> row % keys).mapValues(row -> 0L);
        for (int join = 0; join < 4; join++) {
            facts = facts.withSkew(Skew.broadcast())
                    .leftOuterJoin(names)
                    .mapValues(sides -> sides.key() + (sides.value() == null ? 0 : 1));
        }

        assertThat(facts.explain().lines().filter(line -> line.contains("side broadcast  [")))
                .as("the third join is shuffled, and starts a new stage")
                .hasSize(3);
        assertThat(facts.values().fold(0L, Long::sum)).isEqualTo(4 * 2 * keys);
    }

    @Test
    void largeBroadcastValuesComeInPieces() {
        long[] large = new Random(7).longs(1_200_000).toArray(); // more than two pieces
        Broadcast<long[]> value = session.broadcast(large);
        assertThat(session.range(0, 4)
                        .map(row -> LongStream.of(value.value()).sum())
                        .collect())
                .containsOnly(LongStream.of(large).sum());
    }

    @Test
    void copiesGoToAnotherExecutor() {
        Dataset<Long> kept = session.range(0, 1000).repartition(4).persist(StorageLevel.MEMORY_AND_DISK_2);
        assertThat(kept.count()).isEqualTo(1000);
        assertThat(kept.collect()).hasSize(1000);
    }

    @Test
    void tasksRunWhereTheirRowsAreKept() {
        Dataset<Long> kept = session.range(0, 8)
                .repartition(8)
                .mapPartitions(rows -> List.of(pid()).iterator())
                .persist(StorageLevel.MEMORY_ONLY);
        kept.count();
        List<Boolean> isNear = kept.map(maker -> maker == pid()).collect();
        assertThat(isNear).hasSize(8).filteredOn(near -> near).hasSizeGreaterThanOrEqualTo(6);
    }

    @Test
    void aTaskThatNeedsMoreThanTheHeapNamesItsFunctionAndRow() {
        Dataset<Long> large = session.range(7, 8).map(row -> (long) new long[100 << 20].length);
        assertThatThrownBy(large::collect)
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY))
                .hasMessageContaining("in " + ProcessRunnerTest.class.getName() + ".lambda$aTask")
                .hasMessageContaining("current record: 7");
        assertThat(session.range(0, 10).count()).isEqualTo(10);
    }

    @Test
    void poolsAndEncryptedFilesWork() {
        try (EngineSession other = EngineSession.builder()
                .master("local-cluster[2,1,256]")
                .config("evenkeel.io.encryption.enabled", "true")
                .pool("reports", 2, 1)
                .build()) {
            Dataset<Long> kept = other.range(0, 10_000).repartition(3).persist(StorageLevel.DISK_ONLY);
            assertThat(other.inPool("reports", () -> kept.sortBy(row -> -row).take(2)))
                    .containsExactly(9999L, 9998L);
            assertThat(kept.count()).isEqualTo(10_000);
        }
    }

    @Test
    void namesTheRowThatAFunctionFailedAt() {
        Dataset<Long> failing = session.range(0, 10).map(row -> 10 / (row - 7));
        assertThatThrownBy(failing::collect)
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("current record: 7")
                .hasRootCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    @Tag("scaled")
    void namesTheFunctionThatEndsTheProcess() {
        // Each attempt of each task with a row costs the start of an executor.
        Dataset<Long> ending = session.range(0, Scale.of(1, 10)).map(row -> {
            System.exit(3);
            return row;
        });
        assertThatThrownBy(ending::collect)
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.EXECUTOR_LOST))
                .hasMessageContaining("ProcessRunnerTest.lambda$namesTheFunctionThatEndsTheProcess");
        assertThat(session.range(0, 10).count()).isEqualTo(10);
    }
}
