package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Idle slots fetch and decode a hot partition, and no row changes or moves. */
@SuppressWarnings("NullAway") // values may be null
final class ReadAheadTest {

    private static final int ROWS = 8_000;

    /** Each value has some 64 bytes that do not compress. The last type widens in some map tasks. */
    private static final List<SerializableFunction<String, Object>> VALUE_TYPES = List.of(
            text -> text,
            text -> new ArrayList<>(List.of(text, "mutable")),
            text -> Pair.of(text.length(), text),
            text -> text.hashCode() % 3_000 == 0 ? null : text.hashCode() % 3_000 == 1 ? (Object) 1L : text);

    private static final SubtaskReads READS = new SubtaskReads();
    private static TestCluster cluster;

    @TempDir
    private static Path directory;

    private static TestCluster start(ByteSize heap, int forcedRows) {
        return TestCluster.of(
                new ExecutorSize(1, 16, heap),
                READS,
                directory,
                "evenkeel.default.parallelism",
                "6",
                "evenkeel.adaptive.split.minRecords",
                "100",
                "evenkeel.adaptive.cores",
                "2",
                "evenkeel.stragglers.forcedRows",
                Integer.toString(forcedRows));
    }

    @BeforeAll
    static void start() {
        cluster = start(ByteSize.ofMib(1024), 0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void reset() {
        READS.before = file -> {};
        READS.longest.set(0);
        cluster.forgetEvents();
    }

    private static List<Pair<Long, Object>> pairs(long seed, int rows, int hotPercent) throws Exception {
        Random random = new Random(seed);
        SerializableFunction<String, Object> type = VALUE_TYPES.get(Math.floorMod(seed, VALUE_TYPES.size()));
        List<Pair<Long, Object>> pairs = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            StringBuilder text = new StringBuilder();
            random.ints(64, '0', 'z').forEach(text::appendCodePoint);
            pairs.add(
                    Pair.of(random.nextInt(100) < hotPercent ? 0 : random.nextLong(500), type.apply(text.toString())));
        }
        return pairs;
    }

    private static KeyedDataset<Long, Object> keyed(TestCluster on, List<Pair<Long, Object>> pairs) {
        return on.session().of(pairs).mapToPair(pair -> pair);
    }

    private static Map<Long, List<Object>> byKey(List<Pair<Long, Object>> pairs) {
        Map<Long, List<Object>> groups = new HashMap<>();
        pairs.forEach(pair ->
                groups.computeIfAbsent(pair.key(), key -> new ArrayList<>()).add(pair.value()));
        return groups;
    }

    private static List<Object> list(Iterable<Object> values) {
        List<Object> list = new ArrayList<>();
        values.forEach(list::add);
        return list;
    }

    /** Reads the values by three iterators in lockstep, which is one more than they are fetched. */
    private static List<Object> listThrice(Iterable<Object> values) {
        var iterators = List.of(values.iterator(), values.iterator());
        List<Object> list = new ArrayList<>();
        for (Object value : values) {
            iterators.forEach(other -> assertThat(other.next()).isEqualTo(value));
            list.add(value);
        }
        return list;
    }

    private static boolean hasReadAhead(TestCluster on) {
        return on.events(EngineEvent.PlanAdapted.class)
                .anyMatch(event -> event.reason().contains("read it ahead"));
    }

    private static void check(
            TestCluster on, Dataset<Pair<Long, List<Object>>> plan, Map<Long, List<Object>> expected, boolean isAhead) {
        on.forgetEvents();
        assertThat(plan.collect().stream()
                        .collect(Collectors.toMap(Pair::key, Pair::value))
                        .equals(expected))
                .isTrue();
        // With little memory map tasks write many states for a key, and these are merged in splits instead.
        boolean isInSplits = !on.equals(cluster) && plan.explain().contains("two-stage: partition");
        assertThat(hasReadAhead(on)).isEqualTo(isAhead && !isInSplits);
    }

    private static void checkOperators(TestCluster on, long seed, int rows) throws Exception {
        List<Pair<Long, Object>> pairs = pairs(seed, rows, 90);
        Map<Long, List<Object>> groups = byKey(pairs);
        KeyedDataset<Long, Object> keyed = keyed(on, pairs);
        check(on, keyed.groupByKey().mapValues(ReadAheadTest::listThrice), groups, true);
        check(on, keyed(on, pairs.subList(0, 9)).cogroup(keyed).mapValues(both -> list(both.second())), groups, true);
        check(on, keyed.groupByKey().mapValues(ReadAheadTest::list).mapPartitions(all -> all), groups, true);
        check(on, keyed.aggregate(Aggregators.<Object>collectToList()), groups, true);
        Aggregator<Object, Pair<List<Object>, Long>> growing =
                Aggregators.both(Aggregators.collectToList().on(value -> value), Aggregators.count());
        check(on, keyed.aggregate(growing).mapValues(Pair::key), groups, true);

        groups.values().forEach(values -> values.sort(Comparator.comparing(ReadAheadTest::field)));
        check(on, keyed.sortedGroups(ReadAheadTest::field).mapValues(ReadAheadTest::list), groups, true);
    }

    private static Integer field(Object value) {
        return value == null ? 0 : value.hashCode() % 50;
    }

    @Test
    void operatorsAgreeWithPlainJava() throws Exception {
        checkOperators(cluster, 1, ROWS);
    }

    @Test
    @Tag("fuzz")
    void smallSlicesAndLittleMemoryChangeNoRow() {
        Seeds.each("ReadAheadTest#smallSlicesAndLittleMemoryChangeNoRow", 12, seed -> {
            Random random = new Random(seed);
            int forcedRows = random.nextBoolean() ? 0 : 1 + random.nextInt(5_000);
            try (TestCluster small = start(ByteSize.ofMib(random.nextBoolean() ? 128 : 1024), forcedRows)) {
                checkOperators(small, seed, ROWS + random.nextInt(40_000));
            }
        });
    }

    @Test
    void uniformPartitionsAreReadByTheirTasks() throws Exception {
        List<Pair<Long, Object>> pairs = pairs(0, ROWS, 0);
        check(
                cluster,
                keyed(cluster, pairs).groupByKey().withPartitions(2).mapValues(ReadAheadTest::list),
                byKey(pairs),
                false);
    }

    @Test
    void theTaskReadsLargeRowsItself() throws Exception {
        List<Pair<Long, Object>> pairs = pairs(0, ROWS, 100);
        for (int row : List.of(0, 2_000, 2_001, ROWS - 1)) {
            pairs.set(row, Pair.of(0L, Integer.toString(row % 10).repeat(3 << 20)));
        }
        check(cluster, keyed(cluster, pairs).groupByKey().mapValues(ReadAheadTest::list), byKey(pairs), true);
        assertThat(READS.longest.get()).isBetween(1, 2 << 20);
        assertThat(cluster.events(EngineEvent.TaskEnded.class)
                        .mapToLong(ended -> ended.metrics().shuffleRecordsRead())
                        .filter(rows -> rows > 0))
                .containsOnly((long) ROWS);
    }

    /** Fails so many reads of subtasks, and returns how many tasks have failed. */
    private static long failedTasks(int faults, IOException fault) throws Exception {
        List<Pair<Long, Object>> pairs = pairs(0, ROWS, 100);
        AtomicInteger left = new AtomicInteger(faults);
        READS.before = file -> {
            if (left.getAndDecrement() > 0) {
                throw fault;
            }
        };
        check(cluster, keyed(cluster, pairs).groupByKey().mapValues(ReadAheadTest::list), byKey(pairs), true);
        assertThat(left.get()).isNegative();
        return cluster.events(EngineEvent.TaskEnded.class)
                .filter(ended -> ended.problem().isPresent())
                .count();
    }

    @Test
    void aSubtaskRetriesAFetchAndEachRowCountsOnce() throws Exception {
        assertThat(failedTasks(1, new IOException("the device is busy"))).isZero();
        assertThat(cluster.events(EngineEvent.TaskEnded.class)
                        .mapToLong(ended -> ended.metrics().shuffleRecordsRead())
                        .filter(rows -> rows > 0))
                .containsExactly((long) ROWS, (long) ROWS, (long) ROWS);
    }

    @Test
    void aLostBlockIsComputedAgain() throws Exception {
        List<Pair<Long, Object>> pairs = pairs(0, ROWS, 100);
        AtomicReference<Path> lost = new AtomicReference<>();
        READS.before = file -> {
            if (lost.compareAndSet(null, file) || file.equals(lost.get())) {
                throw new EOFException("the file is cut");
            }
        };
        check(cluster, keyed(cluster, pairs).groupByKey().mapValues(ReadAheadTest::list), byKey(pairs), true);
        assertThat(cluster.events(EngineEvent.StageStarted.class).count()).isGreaterThan(2);
    }

    @Test
    void aFunctionMayStopEarlyOrFail() throws Exception {
        List<Pair<Long, Object>> pairs = pairs(2, ROWS, 100);
        var groups = keyed(cluster, pairs).groupByKey();
        assertThat(groups.mapValues(values -> values.iterator().next()).collect())
                .containsExactly(pairs.get(0));
        assertThat(hasReadAhead(cluster)).isTrue();
        assertThatThrownBy(() -> groups.mapValues(
                                values -> (Long) values.iterator().next())
                        .collect())
                .hasRootCauseInstanceOf(ClassCastException.class);
    }

    @Test
    void cancellingEndsASubtaskThatWaitsForItsFetch() throws Exception {
        CountDownLatch isWaiting = new CountDownLatch(1);
        CountDownLatch isInterrupted = new CountDownLatch(1);
        READS.before = file -> {
            isWaiting.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                isInterrupted.countDown();
                throw new ClosedByInterruptException();
            }
        };
        Future<Void> job = keyed(cluster, pairs(0, ROWS, 100)).groupByKey().foreachAsync(group -> list(group.value()));
        isWaiting.await();
        assertThat(job.cancel(true)).isTrue();
        isInterrupted.await();
    }

    /** Local files that call a hook before a subtask reads a block. Thread-safe. */
    private static final class SubtaskReads implements BlockFiles {

        interface Hook {
            void run(Path file) throws IOException;
        }

        private static final int MAX_INDEX_BYTES = 4_096;

        private final BlockFiles real = new LocalBlockFiles();
        final AtomicInteger longest = new AtomicInteger();
        volatile Hook before = file -> {};

        @Override
        public ReadableFile open(Path path) throws IOException {
            ReadableFile file = real.open(path);
            return new ReadableFile() {
                @Override
                public long size() throws IOException {
                    return file.size();
                }

                @Override
                public void readFully(long position, byte[] target, int offset, int length) throws IOException {
                    if (length > MAX_INDEX_BYTES
                            && Thread.currentThread().getName().endsWith("-subtask")) {
                        longest.accumulateAndGet(length, Math::max);
                        before.run(path);
                    }
                    file.readFully(position, target, offset, length);
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }

        @Override
        public WritableFile create(Path path) throws IOException {
            return real.create(path);
        }

        @Override
        public WritableFile resume(Path path, long length) throws IOException {
            return real.resume(path, length);
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            real.rename(from, to);
        }

        @Override
        public void delete(Path path) throws IOException {
            real.delete(path);
        }
    }
}
