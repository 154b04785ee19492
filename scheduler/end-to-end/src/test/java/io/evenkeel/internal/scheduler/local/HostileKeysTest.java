package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Multisets;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keys whose bits, order or equality misled other engines, on two executors, in memory and spilled. The file is long because each
 * case has a key class of its own.
 */
@Tag("large")
class HostileKeysTest {

    /** In this heap every structure of these tests spills. */
    private static final ByteSize TIGHT = ByteSize.ofMib(64);

    private static final int TIMES = 12_000;

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    private void onTwoExecutors(boolean spilled, Consumer<EngineSession> check) {
        String fraction = spilled ? "0.05" : "0.6";
        ExecutorSize size = new ExecutorSize(2, 1, spilled ? TIGHT : TestCluster.PLENTY);
        try (TestCluster cluster = TestCluster.of(
                size, directory, "evenkeel.memory.fraction", fraction, "evenkeel.memory.storageFraction", "0.1")) {
            check.accept(cluster.session());
            if (spilled) {
                assertThat(cluster.spills()).isGreaterThan(1);
            }
        }
    }

    /** NaN of several bit patterns, zeros of both signs, infinities and extremes. */
    private static List<Double> doubles() {
        return List.of(
                Double.NaN,
                Double.longBitsToDouble(0x7ff8000000000001L),
                Double.longBitsToDouble(0xfff8000000000000L),
                Double.longBitsToDouble(0x7ff0000000000001L),
                0.0,
                -0.0,
                Double.POSITIVE_INFINITY,
                Double.NEGATIVE_INFINITY,
                Double.MIN_VALUE,
                -Double.MAX_VALUE,
                1.0);
    }

    /** Neighbours that are the same as ints, or whose difference is negative as an int or a long. */
    private static List<Long> longs() {
        List<Long> longs = new ArrayList<>(List.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, Long.MAX_VALUE, 0L, -1L));
        for (long k = 1; k <= 4; k++) {
            longs.add(k << 31);
            longs.add(-(k << 31));
            longs.add(k * Integer.MAX_VALUE);
            longs.add(k << 32);
        }
        return longs;
    }

    private static <T> List<T> shuffled(List<? extends T> values, long seed) {
        List<T> rows = new ArrayList<>();
        for (int i = 0; i < TIMES; i++) {
            rows.addAll(values);
        }
        Collections.shuffle(rows, new Random(seed));
        return rows;
    }

    /** SPARK-26021: equal zeros and equal NaNs in different groups. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void zerosAreOneKeyAndSoAreNans(boolean spilled) {
        List<Double> rows = shuffled(doubles(), 11);
        Map<Double, Integer> expected = new HashMap<>();
        rows.forEach(row -> expected.merge(row == 0 ? Double.valueOf(0.0) : row, 1, Integer::sum));
        onTwoExecutors(spilled, session -> {
            assertThat(rounded(session.of(rows)
                            .keyBy(row -> row)
                            .mapValues(row -> 1)
                            .reduceByKey((a, b) -> a + b)
                            .collect()))
                    .isEqualTo(expected);
            assertThat(rounded(session.of(rows)
                            .keyBy(row -> row)
                            .groupByKey()
                            .map(group -> Pair.of(group.key(), size(group.value())))
                            .collect()))
                    .isEqualTo(expected);
            List<Pair<Double, Pair<Double, String>>> joined = session.of(rows)
                    .keyBy(row -> row)
                    .join(session.of(List.of(-0.0, Double.longBitsToDouble(0xfff8000000000123L)))
                            .keyBy(row -> row)
                            .mapValues(row -> row == 0 ? "zero" : "nan"))
                    .collect();
            assertThat(joined.stream()
                            .filter(row -> row.value().value().equals("zero"))
                            .count())
                    .isEqualTo(2 * TIMES);
            assertThat(joined).hasSize(6 * TIMES);
        });
    }

    private static int size(Iterable<?> values) {
        int size = 0;
        for (Object ignored : values) {
            size++;
        }
        return size;
    }

    private static Map<Double, Integer> rounded(List<Pair<Double, Integer>> counts) {
        Map<Double, Integer> map = new HashMap<>();
        counts.forEach(count -> assertThat(map.put(count.key() == 0 ? Double.valueOf(0.0) : count.key(), count.value()))
                .as("key %s stands once", count.key())
                .isNull());
        return map;
    }

    /** SPARK-8797: an order in which NaN is neither less nor more. Here it is above all others. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nansAreSortedBehindInfinity(boolean spilled) {
        List<Double> rows = shuffled(doubles(), 12);
        List<Double> expected = new ArrayList<>(rows);
        expected.sort(Comparator.comparingDouble(row -> row == 0 ? 0.0 : row));
        onTwoExecutors(
                spilled,
                session -> assertThat(session.of(rows).sortBy(row -> row).withPartitions(5).collect().stream()
                                .map(row -> row == 0 ? Double.valueOf(0.0) : row)
                                .toList())
                        .isEqualTo(expected.stream()
                                .map(row -> row == 0 ? Double.valueOf(0.0) : row)
                                .toList()));
    }

    /** SPARK-25114: rows that differ by a multiple of 2^31 or 2^32 taken for the same. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longsThatAreTheSameAsIntsStayApart(boolean spilled) {
        List<Long> rows = shuffled(longs(), 13);
        Map<Long, Integer> expected = new TreeMap<>();
        rows.forEach(row -> expected.merge(row, 1, Integer::sum));
        List<Long> sorted = new ArrayList<>(rows);
        Collections.sort(sorted);
        onTwoExecutors(spilled, session -> {
            Map<Long, Integer> counts = new TreeMap<>();
            session.of(rows)
                    .keyBy(row -> row)
                    .mapValues(row -> 1)
                    .reduceByKey((a, b) -> a + b)
                    .collect()
                    .forEach(count -> counts.put(count.key(), count.value()));
            assertThat(counts).isEqualTo(expected);
            assertThat(session.of(rows).sortBy(row -> row).withPartitions(4).collect())
                    .isEqualTo(sorted);
        });
    }

    /** SPARK-2349: keys and values that are null, in every operation that shuffles. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nullsAreKeysAndValuesLikeOthers(boolean spilled) {
        int copies = spilled ? 5 : 1;
        int times = copies * TIMES;
        List<@Nullable String> rows = new ArrayList<>();
        for (int copy = 0; copy < copies; copy++) {
            rows.addAll(shuffled(withNull(), 14 + copy));
        }
        onTwoExecutors(spilled, session -> {
            Map<@Nullable String, Integer> groups = new HashMap<>();
            session.of(rows)
                    .keyBy(row -> row)
                    .groupByKey()
                    .map(group -> Pair.of(group.key(), size(group.value())))
                    .collect()
                    .forEach(group -> groups.put(group.key(), group.value()));
            assertThat(groups).hasSize(3).containsEntry(null, times).containsEntry("a", times);
            assertThat(session.of(rows).sortBy(row -> row).withPartitions(3).take(times))
                    .containsOnlyNulls();
            assertThat(session.of(rows)
                            .repartition(3)
                            .filter(row -> row == null)
                            .count())
                    .isEqualTo(times);
        });
    }

    @SuppressWarnings("NullAway") // a list that has a null
    private static List<@Nullable String> withNull() {
        List<@Nullable String> values = new ArrayList<>(List.of("", "a"));
        values.add(null);
        return values;
    }

    /** Its order breaks every law: what is compared first is less. */
    record Lawless(int number) implements Comparable<Lawless>, Serializable {
        @Override
        public int compareTo(Lawless other) {
            return number == other.number ? 0 : (number * 31 + other.number * 17) % 3 - 1;
        }
    }

    /** Uniffle #315, SPARK-13850, SPARK-26955: a comparison that breaks its contract misplaces rows or fails the job, but loses none. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void aLawlessOrderLosesNoRow(boolean spilled) {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < 40_000; i++) {
            numbers.add(i);
        }
        onTwoExecutors(spilled, session -> {
            for (int partitions : new int[] {1, 3}) {
                Dataset<Integer> sorted = session.of(numbers)
                        .map(Lawless::new)
                        .sortBy(row -> row)
                        .withPartitions(partitions)
                        .map(Lawless::number);
                try {
                    assertThat(sorted.collect().stream().sorted().toList()).isEqualTo(numbers);
                } catch (EngineException e) {
                    assertThat(e).hasMessageContaining("compareTo of the keys' class must define a total order");
                }
            }
        });
    }

    /** Its order fails. */
    record Failing(int number) implements Comparable<Failing>, Serializable {
        @Override
        public int compareTo(Failing other) {
            throw new IllegalStateException("can't compare " + number);
        }
    }

    @Test
    void anOrderThatFailsIsTheUsersError() {
        onTwoExecutors(
                false,
                session -> assertThatThrownBy(() -> session.range(0, 1000)
                                .map(n -> new Failing(n.intValue()))
                                .sortBy(row -> row)
                                .collect())
                        .isInstanceOf(EngineException.class)
                        .hasMessageContaining("can't compare"));
    }

    /** Its order never says that two are equal, not even of one and the same. */
    record NeverZero(long number) implements Comparable<NeverZero>, Serializable {
        @Override
        public int compareTo(NeverZero other) {
            return number > other.number ? 1 : -1;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 20_000})
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void anOrderThatKnowsNoEqualsSortsAllRows(int rows) {
        onTwoExecutors(false, session -> {
            List<Long> sorted = session.range(0, rows)
                    .map(row -> row * 7919 % 50)
                    .sortBy(NeverZero::new)
                    .collect();
            assertThat(sorted).hasSize(rows).isSorted();
        });
        onTwoExecutors(
                false,
                session -> assertThat(session.range(0, rows)
                                .map(row -> row * 7919 % 50)
                                .takeOrdered(10, (left, right) -> left > right ? 1 : -1))
                        .hasSize(10)
                        .isSorted());
    }

    /** Nothing equals it, nor does it itself. */
    private static final class Unequal implements Serializable {

        private final int number;

        Unequal(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return false;
        }

        @Override
        public int hashCode() {
            return number % 3;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void keysThatEqualNothingAreGroupsOfTheirOwn(boolean spilled) {
        List<Integer> numbers = new ArrayList<>();
        int count = spilled ? 500 : 5000;
        for (int i = 0; i < count; i++) {
            numbers.add(i);
        }
        String padding = "x".repeat(spilled ? 8000 : 1);
        onTwoExecutors(spilled, session -> {
            var rows = session.of(numbers).keyBy(Unequal::new).mapValues(number -> number + padding);
            List<String> expected =
                    numbers.stream().map(number -> number + padding).sorted().toList();
            assertThat(rows.groupByKey().flatMap(group -> group.value()).collect().stream()
                            .sorted()
                            .toList())
                    .isEqualTo(expected);
            assertThat(rows.mapValues(String::length).reduceByKey(Integer::sum).count())
                    .isEqualTo(count);
            assertThat(rows.leftOuterJoin(rows).count()).isEqualTo(count);
        });
    }

    /** A good key but for its hash, which all share. */
    private static final class OneHash implements Serializable {

        private final long number;

        OneHash(long number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OneHash same && same.number == number;
        }

        @Override
        public int hashCode() {
            return 42;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("scaled")
    void keysOfOneHashAreJoined(boolean spilled) {
        long keys = spilled ? 300 : Scale.of(2500, 6000);
        String padding = "x".repeat(spilled ? 8000 : 1);
        onTwoExecutors(spilled, session -> {
            var left = session.range(0, 2 * keys)
                    .keyBy(row -> new OneHash(row / 2))
                    .mapValues(row -> row + padding);
            var right = session.range(keys / 3, 2 * keys).keyBy(OneHash::new).mapValues(row -> row + padding);
            List<Long> joined = left.join(right)
                    .map(row -> Long.parseLong(row.value().key().replace("x", ""))
                            - 2 * Long.parseLong(row.value().value().replace("x", "")))
                    .collect();
            assertThat(joined).hasSize((int) (2 * (keys - keys / 3))).containsOnly(0L, 1L);
        });
    }

    /** What each key of a random number of values is combined to, in memory that holds a small part of them. */
    @ParameterizedTest
    @ValueSource(strings = {"one hash", "unequal", "unequal and in one hash"})
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    @Tag("scaled")
    void keysThatShareAHashAreReducedInLittleMemory(String kind) {
        boolean isEqual = kind.equals("one hash");
        Seeds.each("HostileKeysTest#keysThatShareAHashAreReducedInLittleMemory", Scale.of(1, 3), seed -> {
            Random random = new Random(seed);
            int keys = 300 + random.nextInt(Scale.of(50, 900));
            int length = Scale.of(2500, 500) + random.nextInt(1500);
            List<Integer> numbers = random.ints(2L * keys, 0, keys).boxed().toList();
            List<String> expected = new ArrayList<>();
            Map<Integer, Integer> counts = new HashMap<>();
            numbers.forEach(number -> counts.merge(number, 1, Integer::sum));
            counts.forEach((number, count) -> expected.addAll(
                    isEqual ? List.of(number + "x" + count) : Collections.nCopies(count, number + "x1")));
            String padding = "-".repeat(length);
            for (String memory : List.of("0.05", "0.2")) {
                try (TestCluster cluster = TestCluster.of(
                        new ExecutorSize(1, 1, TIGHT),
                        directory,
                        "evenkeel.memory.fraction",
                        memory,
                        "evenkeel.task.maxFailures",
                        "1")) {
                    Dataset<Integer> rows = cluster.session().of(numbers);
                    KeyedDataset<Object, String> keyed = rows.<Object>keyBy(number -> switch (kind) {
                                case "one hash" -> new OneHash(number);
                                case "unequal" -> new Unequal(number);
                                default -> new Unequal(3 * number);
                            })
                            .mapValues(number -> number + "x1" + padding);
                    List<String> found = keyed.reduceByKey((left, right) -> {
                                String[] parts = left.replace("-", "").split("x");
                                int sum = Integer.parseInt(parts[1])
                                        + Integer.parseInt(
                                                right.replace("-", "").split("x")[1]);
                                return parts[0] + "x" + sum + padding;
                            })
                            .values()
                            .map(text -> text.replace("-", ""))
                            .collect();
                    assertThat(Multisets.of(found)).as(memory).isEqualTo(Multisets.of(expected));
                    // Shorter values may fit.
                    if (memory.equals("0.05") && length >= 2500) {
                        assertThat(cluster.spills()).isGreaterThan(1);
                    }
                }
            }
        });
    }

    /** Its hash is that of an array, which is another for each copy. */
    private static final class Scattered implements Serializable {

        private final int[] numbers;

        Scattered(int number) {
            this.numbers = new int[] {number};
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Scattered same && same.numbers[0] == numbers[0];
        }

        @Override
        @SuppressWarnings("ArrayHashCode") // the mistake that is tested
        public int hashCode() {
            return numbers.hashCode();
        }
    }

    /** A copy loses the number, which changes nothing for the first key. */
    private static final class Forgetful implements Serializable {

        private final String name = "key";
        private final transient int number;

        Forgetful(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Forgetful same && same.name.equals(name) && same.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    @Test
    void keysThatCompareATransientFieldAreRefusedWhicheverComesFirst() {
        onTwoExecutors(false, session -> {
            Dataset<Long> numbers = session.range(0, 30).coalesce(1);
            Dataset<Pair<Object, Long>> cached = session.range(0, 4_000)
                    .coalesce(1)
                    .map(n -> Pair.<Object, Long>of(new Forgetful(n < 3_000 ? 0 : 1), n))
                    .cache();
            cached.count();
            assertThatThrownBy(
                            () -> numbers.map(n -> new Forgetful(n.intValue())).summarize(Aggregators.countDistinct()))
                    .hasMessageContaining("transient");
            for (var rows : List.of(
                    cached.mapToPair(pair -> pair),
                    numbers.<Object>keyBy(n -> new Forgetful(n.intValue())),
                    numbers.<Object>keyBy(n -> Pair.of("a", new Forgetful(n.intValue()))),
                    numbers.<Object>keyBy(n -> n == 0 ? List.of() : List.of(new Forgetful(n.intValue()))))) {
                for (Dataset<?> shuffled : List.of(rows.join(rows), rows.groupByKey(), rows.reduceByKey(Long::sum))) {
                    assertThatThrownBy(shuffled::collect)
                            .isInstanceOf(EngineException.class)
                            .hasMessageContaining("can't be a key")
                            .hasMessageContaining("transient");
                }
            }
        });
    }

    @Test
    void keysWhoseCopiesHaveAnotherHashAreRefused() {
        onTwoExecutors(false, session -> {
            var rows = session.of(List.of(1, 2, 3)).keyBy(Scattered::new);
            for (Dataset<?> shuffled : List.of(
                    rows.join(rows),
                    rows.groupByKey(),
                    rows.reduceByKey((a, b) -> a + b),
                    rows.mapValues(n -> "v").reduceByKey((a, b) -> a + b))) {
                assertThatThrownBy(shuffled::count)
                        .isInstanceOf(EngineException.class)
                        .hasMessageContaining("Scattered can't be a key: a copy of")
                        .hasMessageContaining("has another hashCode");
            }
        });
    }
}
