package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.BadRow;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.scheduler.fuzz.ForcedSplits;
import io.evenkeel.internal.scheduler.fuzz.OrderedPlan;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which running tasks are split and which are not, and what a split reports. */
@Tag("large")
class StragglersTest {

    private static final String[] FORCED = {"evenkeel.stragglers.forcedRows", "50", "evenkeel.default.parallelism", "1"
    };

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private static long splits(TestCluster cluster) {
        return cluster.events(EngineEvent.class).filter(ForcedSplits::isSplit).count();
    }

    /** The first of 16 partitions waits for 0.4 s. */
    private static Dataset<Long> slowAtFirst(EngineSession session) {
        return session.range(0, 3200).map(n -> {
            if (n < 200) {
                Thread.sleep(2);
            }
            return n;
        });
    }

    @Test
    void aTaskThatWaitsIsSplitAndTheLogShowsIt() throws IOException {
        Path logs = Files.createDirectory(directory.resolve("logs"));
        try (TestCluster cluster = TestCluster.of(
                1,
                8,
                directory,
                "evenkeel.eventLog.enabled",
                "true",
                "evenkeel.eventLog.compress",
                "false",
                "evenkeel.eventLog.dir",
                logs.toString())) {
            assertThat(slowAtFirst(cluster.session()).collect())
                    .isEqualTo(LongStream.range(0, 3200).boxed().toList());
            assertThat(cluster.events(EngineEvent.TaskEnded.class)
                            .filter(ended -> ended.task().attempt().isSubtask()))
                    .hasSizeGreaterThan(1)
                    .allMatch(ended -> ended.task().partition().value() == 0);
        }
        try (Stream<Path> files = Files.walk(logs)) {
            List<String> lines = Files.readAllLines(
                    files.filter(Files::isRegularFile).findFirst().orElseThrow());
            assertThat(lines)
                    .filteredOn(line -> line.contains("subtasks on"))
                    .singleElement()
                    .asString()
                    .contains("straggler");
            assertThat(lines)
                    .filteredOn(line -> line.contains("SparkListenerTaskEnd"))
                    .hasSize(16);
        }
    }

    private static Stream<EngineEvent.TaskEnded> subtasks(TestCluster cluster) {
        return cluster.events(EngineEvent.TaskEnded.class)
                .filter(ended -> ended.task().attempt().isSubtask());
    }

    @Test
    void executorsWithOneSlotHelpEachOther() {
        try (TestCluster cluster = TestCluster.of(4, 1, directory)) {
            LongAccumulator seen = cluster.session().longAccumulator("seen");
            Dataset<Long> rows = slowAtFirst(cluster.session()).map(n -> {
                seen.add(1);
                return n;
            });
            assertThat(rows.collect())
                    .isEqualTo(LongStream.range(0, 3200).boxed().toList());
            assertThat(seen.value()).isEqualTo(3200);
            assertThat(subtasks(cluster).map(EngineEvent.TaskEnded::executor).distinct())
                    .hasSizeGreaterThan(1);
        }
    }

    @Test
    @Tag("scaled")
    void aFunctionThatFailsOnAnotherExecutorFailsTheJobWithItsRow() {
        try (TestCluster cluster = TestCluster.of(4, 1, directory, FORCED)) {
            int count = Scale.of(2_000, 20_000);
            int failing = count / 4 * 3;
            Dataset<Long> rows = cluster.session().range(0, count).map(n -> n / (n - failing));
            assertThatThrownBy(rows::count)
                    .hasMessageContaining("/ by zero")
                    .hasMessageContaining("current record: " + failing);
        }
    }

    @Test
    void theLossOfAHelpingExecutorFailsNoTask() {
        try (TestCluster cluster = TestCluster.of(3, 1, directory, FORCED)) {
            LongAccumulator seen = cluster.session().longAccumulator("seen");
            Dataset<Long> rows = cluster.session().range(0, 400).map(n -> {
                Thread.sleep(2);
                seen.add(1);
                return n;
            });
            CompletableFuture<Optional<Long>> sum = CompletableFuture.supplyAsync(() -> rows.reduce(Long::sum));
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> !cluster.lenders().isEmpty() || sum.isDone());
            List<ExecutorId> lenders = cluster.lenders();
            lenders.forEach(cluster::kill);
            assertThat(sum.join()).contains(400L * 399 / 2);
            assertThat(lenders).isNotEmpty();
            assertThat(seen.value()).isEqualTo(400);
            assertThat(cluster.events(EngineEvent.TaskEnded.class)
                            .mapToLong(ended -> ended.metrics().recordsRead())
                            .sum())
                    .isEqualTo(400);
            assertThat(cluster.events(EngineEvent.TaskEnded.class))
                    .allMatch(ended -> ended.problem().isEmpty());
        }
    }

    /** Mutable, and compared by identity. */
    private static final class Kind {
        private static final Kind SHARED = new Kind();
        private static final Set<Kind> KNOWN = Set.of(SHARED);

        @SuppressWarnings("UnusedVariable") // makes the class mutable
        private int uses;
    }

    private record Item(long id, Kind kind) {}

    @Test
    void rowsOfAMapMultiKeepTheIdentityOfTheirParts() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            Dataset<Item> items = cluster.session().range(0, 1).flatMap(n -> {
                List<Item> all = new ArrayList<>();
                for (int id = 0; id < 5000; id++) {
                    all.add(new Item(id, Kind.SHARED));
                }
                return all;
            });
            Dataset<Item> known = items.filter(item -> item.id() >= 1000)
                    .<Item>mapMulti((item, out) -> out.accept(item))
                    .filter(item -> Kind.KNOWN.contains(item.kind()));
            assertThat(known.count()).isEqualTo(4000);
            assertThat(splits(cluster)).isPositive();
        }
    }

    @Test
    void theSettingTurnsItOff() {
        try (TestCluster cluster = TestCluster.of(1, 8, directory, "evenkeel.stragglers.enabled", "false")) {
            assertThat(slowAtFirst(cluster.session()).count()).isEqualTo(3200);
            assertThat(splits(cluster)).isZero();
        }
    }

    @Test
    void aBalancedJobIsNotSplit() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory)) {
            assertThat(cluster.session()
                            .range(0, 4_000_000)
                            .filter(n -> n % 3 == 0)
                            .count())
                    .isEqualTo(1_333_334);
            assertThat(splits(cluster)).isZero();
        }
    }

    @Test
    void eachRowAndEachUpdateIsReportedByOneTask() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            LongAccumulator seen = cluster.session().longAccumulator("seen");
            cluster.session().range(0, 100_000).foreach(n -> seen.add(1));
            List<EngineEvent.TaskEnded> ends =
                    cluster.events(EngineEvent.TaskEnded.class).toList();
            assertThat(ends)
                    .hasSize(257)
                    .allMatch(
                            end -> end.added().get(0).amount() == end.metrics().recordsRead());
            assertThat(ends.stream()
                            .mapToLong(end -> end.metrics().recordsRead())
                            .sum())
                    .isEqualTo(100_000);
            assertThat(seen.value()).isEqualTo(100_000);
        }
    }

    @Test
    void nothingIsSplitThatAFunctionCouldNotice() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            Dataset<Long> rows = cluster.session().range(0, 500);
            List<Long> all = LongStream.range(0, 500).boxed().toList();
            long[] state = {0};
            assertThat(rows.map(n -> state[0]++).collect()).isEqualTo(all);
            assertThat(rows.map(n -> state[0] = n)
                            .flatMap(n -> List.of(n))
                            .map(n -> n + 1)
                            .map(n -> state[0])
                            .collect())
                    .isEqualTo(all);
            Switch shared = new Switch("stragglers");
            assertThat(rows.map(n -> (long) shared.next()).collect()).isEqualTo(all);

            LongAccumulator seen = cluster.session().longAccumulator("seen");
            Dataset<Long> counted = rows.map(n -> {
                seen.add(1);
                return n;
            });
            assertThat(counted.take(200)).hasSize(200);
            assertThat(seen.value()).isEqualTo(200);
            assertThat(counted.map(n -> seen.value() - 1).collect()).isEqualTo(all);

            Dataset<Long> throttled = rows.map(n -> {
                LockSupport.parkNanos(1);
                return n;
            });
            throttled.foreach(n -> shared.next());
            assertThat(splits(cluster)).isZero();
        }
    }

    @Test
    void anIteratorIsNotCalledAfterItsEnd() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            Dataset<Long> rows = cluster.session().range(0, 500);
            List<Long> all = LongStream.range(0, 500).boxed().toList();
            List<Dataset<Long>> inputs = List.of(
                    rows.mapPartitions(SingleUse::new),
                    rows.flatMap(
                            n -> (Iterable<Long>) () -> new SingleUse(List.of(n).iterator())),
                    rows.keyBy(n -> 0).groupByKey().flatMap(Pair::value));
            for (Dataset<Long> input : inputs) {
                long before = splits(cluster);
                assertThat(input.map(n -> n + 1).map(n -> n - 1).collect()).isEqualTo(all);
                assertThat(input.map(n -> n + 1).reduce(Long::sum)).contains(125_250L);
                assertThat(splits(cluster)).isGreaterThan(before);
            }
        }
    }

    /** Fails after its end, like an iterator that closes its reader there. */
    private static final class SingleUse implements Iterator<Long> {
        private final Iterator<Long> rows;
        private boolean isClosed;

        SingleUse(Iterator<Long> rows) {
            this.rows = rows;
        }

        @Override
        public boolean hasNext() {
            if (isClosed) {
                throw new IllegalStateException("the reader is closed");
            }
            isClosed = !rows.hasNext();
            return !isClosed;
        }

        @Override
        public Long next() {
            return rows.next();
        }
    }

    @Test
    void functionsMayBeDeclaredStateless() {
        try (TestCluster cluster =
                TestCluster.of(1, 4, directory, FORCED[0], FORCED[1], "evenkeel.stragglers.assumeStateless", "true")) {
            long[] reused = {0};
            List<Long> rows = cluster
                    .session()
                    .range(0, 2000)
                    .map(n -> {
                        reused[0] = n;
                        return reused;
                    })
                    .collect()
                    .stream()
                    .map(row -> row[0])
                    .toList();
            assertThat(rows).isEqualTo(LongStream.range(0, 2000).boxed().toList());
            assertThat(splits(cluster)).isPositive();
        }
    }

    @Test
    void aFailedSubtaskFailsItsTaskAndLeavesNoThread() {
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            LongAccumulator seen = cluster.session().longAccumulator("seen");
            Dataset<Long> rows = cluster.session().range(0, 100_000).map(n -> {
                seen.add(1);
                Thread.sleep(n > 900 ? 60_000 : 0);
                return 1 / (n - 700);
            });
            assertThatThrownBy(rows::count)
                    .hasRootCauseInstanceOf(ArithmeticException.class)
                    .hasMessageContaining("current record: 700")
                    .rootCause()
                    .satisfies(cause -> assertThat(cause.getStackTrace())
                            .anyMatch(frame -> frame.getClassName().endsWith("SubtaskRun")));
            assertThat(seen.value()).isZero();
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().endsWith("-subtask"));
        }
    }

    @Test
    void badRowsInSlicesHaveTheirLineNumbers() throws IOException {
        Path file = directory.resolve("rows.csv");
        Files.writeString(
                file,
                LongStream.range(2, 4000)
                        .mapToObj(n -> (n == 3456 ? "x" : n) + ",a\n")
                        .collect(Collectors.joining("", "number,text\n", "")));
        try (TestCluster cluster = TestCluster.of(1, 4, directory, FORCED)) {
            CollectionAccumulator<BadRow> bad = cluster.session().collectionAccumulator("bad", 10);
            assertThat(cluster.session()
                            .csv(file.toString())
                            .collectBadRows(bad)
                            .records(OrderedPlan.Line.class)
                            .count())
                    .isEqualTo(3997);
            assertThat(bad.value()).singleElement().asString().contains("line 3456");
            assertThat(splits(cluster)).isPositive();
        }
    }
}
