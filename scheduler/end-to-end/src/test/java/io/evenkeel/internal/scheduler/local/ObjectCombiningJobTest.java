package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole jobs whose rows are combined by functions of the user's own. */
@Tag("large")
final class ObjectCombiningJobTest {

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    /** With so little memory, a map task flushes its table and writes keys several times, whatever the writer. */
    @Test
    void aMapTaskFlushesItsTableWhenItIsFull() {
        for (String manager : new String[] {"auto", "hash"}) {
            ExecutorSize small = new ExecutorSize(1, 2, ByteSize.ofMib(64));
            try (TestCluster cluster = TestCluster.of(small, directory, "evenkeel.shuffle.manager", manager)) {
                int keys = 30_000;
                KeyedDataset<String, String> longest = cluster.session()
                        .range(0, 6L * keys)
                        .keyBy(n -> "a key that takes a little memory, number " + n % keys)
                        .mapValues(n -> "v" + n)
                        .reduceByKey((left, right) -> left.length() >= right.length() ? left : right)
                        .withPartitions(5);
                Map<String, String> found = new HashMap<>();
                for (Pair<String, String> pair : longest.collect()) {
                    assertThat(found.put(pair.key(), pair.value())).isNull();
                }
                assertThat(found).hasSize(keys);
                assertThat(found.values()).allMatch(value -> value.length() == ("v" + 5L * keys).length());
                long written = cluster.events(EngineEvent.TaskEnded.class)
                        .mapToLong(event -> event.metrics().shuffleRecordsWritten())
                        .sum();
                long mapTasks = cluster.events(EngineEvent.TaskEnded.class)
                        .filter(event -> event.metrics().shuffleRecordsWritten() > 0)
                        .count();
                assertThat(written).isGreaterThan(mapTasks * keys);
            }
        }
    }

    /** One key is hot, and the second action reads the shuffle again. */
    @ParameterizedTest
    @CsvSource({"false,auto", "true,auto", "true,sort", "true,hash"})
    void rowsBypassStatesThatHardlyShrinkThem(boolean isEnabled, String writer) {
        int rows = 200_000;
        Map<Long, List<Long>> expected =
                LongStream.range(0, rows).boxed().collect(Collectors.groupingBy(n -> n % 5 == 0 ? -1 : n % 30_011));
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 2, ByteSize.ofMib(512)),
                directory,
                "evenkeel.shuffle.manager",
                writer,
                "evenkeel.optimizer.subpartitions",
                "4",
                "evenkeel.optimizer.excludedRules",
                isEnabled ? "" : "BypassCombining")) {
            KeyedDataset<Long, List<Long>> lists = cluster.session()
                    .range(0, rows)
                    .coalesce(2)
                    .keyBy(n -> n % 5 == 0 ? -1 : n % 30_011)
                    .<List<Long>>aggregateByKey(
                            ArrayList::new,
                            (list, n) -> {
                                list.add(n);
                                return list;
                            },
                            (first, second) -> Stream.concat(first.stream(), second.stream())
                                    .toList());

            assertThat(lists.collectAsMap()).isEqualTo(expected);
            assertThat(lists.collectAsMap()).isEqualTo(expected);
            long written = cluster.events(EngineEvent.TaskEnded.class)
                    .mapToLong(event -> event.metrics().shuffleRecordsWritten())
                    .sum();
            assertThat(written > 4L * expected.size()).as("%d records", written).isEqualTo(isEnabled);
        }
    }

    /** The reducer of the dominant key is split by the adaptive rules, whose tasks get both states and values. */
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,false"})
    void bypassedRowsPassThroughTheSkewRules(boolean isAdaptive, boolean hasTwoStages) {
        int rows = 400_000;
        Map<Long, Long> expected = LongStream.range(0, rows)
                .boxed()
                .collect(Collectors.groupingBy(n -> n % 5 > 0 ? -1 : n % 50_021, Collectors.counting()));
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 2, ByteSize.ofMib(512)),
                directory,
                "evenkeel.adaptive.enabled",
                "" + isAdaptive,
                "evenkeel.adaptive.twoStage.enabled",
                "" + hasTwoStages)) {
            KeyedDataset<Long, Long> sizes = cluster.session()
                    .range(0, rows)
                    .coalesce(2)
                    .keyBy(n -> n % 5 > 0 ? -1 : n % 50_021)
                    .aggregate(Aggregators.<Long>distinct().mapped(all -> (long) all.size()));

            assertThat(sizes.collectAsMap()).isEqualTo(expected);
            assertThat(sizes.explain().contains("hot states")).isEqualTo(hasTwoStages);
        }
    }

    private static final int ROWS = Scale.of(260_000, 400_000);

    /** Of six rows one has the same key, and each of the others has one of its own: so few that combining is given up. */
    @SuppressWarnings("NullAway") // null is a key like others
    private static String fewAlike(long row) {
        return row % 6 == 0 ? "hot" : row % 100_003 == 0 ? null : "key" + row;
    }

    /** How many values there are, and their sum; no value is a null. */
    @SuppressWarnings("NullAway") // null is a value like others
    private static long[] counted(long row) {
        return row % 11 == 0 ? null : new long[] {1, row};
    }

    private static long[] sum(long[] one, long[] other) {
        return new long[] {one[0] + other[0], one[1] + other[1]};
    }

    /** Changes what it is given first, and gives it back. */
    private static long[] intoTheFirst(long[] one, long[] other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        System.arraycopy(sum(one, other), 0, one, 0, 2);
        return one;
    }

    /** Changes what it is given second, and gives it back. */
    private static long[] intoTheSecond(long[] one, long[] other) {
        return intoTheFirst(/* one= */ other, /* other= */ one);
    }

    /** Changes nothing, and gives back one of the two where that will do. */
    private static long[] intoANewOne(long[] one, long[] other) {
        return one == null || other == null ? intoTheFirst(one, other) : sum(one, other);
    }

    /**
     * Where map tasks give up combining, the reducer that gets a hot key is combined in parts first, as after a function that
     * the engine knows.
     */
    @Test
    @Tag("scaled")
    @SuppressWarnings("ReferenceEquality") // lambdas have no other equality
    void aHotReducerIsLevelledWhereCombiningIsGivenUp() {
        Map<String, List<Long>> expected = new HashMap<>();
        for (long row = 0; row < ROWS; row++) {
            long[] value = counted(row);
            expected.merge(
                    String.valueOf(fewAlike(row)),
                    value == null ? List.of(0L, 0L) : List.of(1L, row),
                    (one, other) -> List.of(one.get(0) + other.get(0), one.get(1) + other.get(1)));
        }
        List<SerializableBiFunction<long[], long[], long[]>> functions = List.of(
                ObjectCombiningJobTest::intoTheFirst,
                ObjectCombiningJobTest::intoTheSecond,
                ObjectCombiningJobTest::intoANewOne);
        for (SerializableBiFunction<long[], long[], long[]> function : Scale.of(functions.subList(1, 3), functions)) {
            boolean isShort = function != functions.get(2);
            ExecutorSize size = new ExecutorSize(1, 2, ByteSize.ofMib(isShort ? 96 : 1024));
            try (TestCluster cluster = TestCluster.of(
                    size,
                    directory,
                    "evenkeel.default.parallelism",
                    "1",
                    "evenkeel.adaptive.split.minRecords",
                    "1000")) {
                KeyedDataset<String, long[]> reduced = cluster.session()
                        .range(0, ROWS)
                        .keyBy(ObjectCombiningJobTest::fewAlike)
                        .mapValues(ObjectCombiningJobTest::counted)
                        .reduceByKey(function)
                        .withPartitions(16);
                Map<String, List<Long>> found = new HashMap<>();
                for (Pair<String, long[]> pair : reduced.collect()) {
                    long[] value = pair.value() == null ? new long[2] : pair.value();
                    assertThat(found.put(String.valueOf(pair.key()), List.of(value[0], value[1])))
                            .isNull();
                }
                assertThat(found).isEqualTo(expected);
                assertThat(cluster.events(EngineEvent.PlanAdapted.class))
                        .singleElement()
                        .satisfies(adapted -> assertThat(adapted.change()).contains("is combined in", "splits first"));
                assertThat(cluster.events(EngineEvent.TaskEnded.class)
                                .mapToLong(task -> task.metrics().shuffleRecordsRead())
                                .max()
                                .orElse(0))
                        .as("records of a task, where the hot reducer has a sixth of all")
                        .isLessThan(ROWS / 12);
            }
        }
    }

    @Test
    void theUsersOwnErrorComesFirstWhenCombiningFails() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            KeyedDataset<Long, String> broken = cluster.session()
                    .range(0, 100)
                    .keyBy(n -> n % 7)
                    .mapValues(n -> "v" + n)
                    .reduceByKey((left, right) -> {
                        throw new IllegalStateException(left + " does not go with " + right);
                    });
            EngineException failure = catchThrowableOfType(EngineException.class, broken::collect);
            assertThat(failure).hasRootCauseInstanceOf(IllegalStateException.class);
            Throwable root = failure;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            assertThat(root.getStackTrace()[0].getClassName()).contains("ObjectCombiningJobTest");
            assertThat(root).hasMessageContaining("does not go with");
        }
    }

    @Test
    void nullKeysAndNullValuesAreCombined() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            List<Pair<String, String>> counted = cluster.session()
                    .range(0, 100)
                    .keyBy(ObjectCombiningJobTest::nullForEven)
                    .mapValues(ObjectCombiningJobTest::nullForEven)
                    .reduceByKey((left, right) -> left + "," + right)
                    .collect();
            assertThat(counted).hasSize(51);
            assertThat(counted)
                    .filteredOn(pair -> pair.key() == null)
                    .singleElement()
                    .satisfies(pair ->
                            assertThat(pair.value().split(",", -1)).hasSize(50).containsOnly("null"));
        }
    }

    @SuppressWarnings("NullAway") // null is a key like others
    private static String nullForEven(long number) {
        return number % 2 == 0 ? null : "n" + number;
    }
}
