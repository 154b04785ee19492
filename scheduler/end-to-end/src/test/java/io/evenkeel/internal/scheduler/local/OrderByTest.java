package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.sort.Ordering;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sorts by several fields, limits and top-n against a stable sort of a list. */
@SuppressWarnings("NullAway") // the fields are nullable
final class OrderByTest {

    @TempDir
    private Path directory;

    record Place(String name, int floor) {}

    record Version(int number) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            return Integer.compare(other.number % 3, number % 3);
        }
    }

    /** Its hash fails if a component is pruned. */
    record User(int age, String email) {
        @Override
        public boolean equals(Object other) {
            return other instanceof User user && age == user.age && email.equals(user.email);
        }

        @Override
        public int hashCode() {
            return email.hashCode();
        }
    }

    record Item(
            int id,
            String text,
            Integer number,
            Double real,
            BigDecimal decimal,
            Instant time,
            Place place,
            Version version,
            Thread.State state) {}

    private record Field(SerializableFunction<Item, ?> function, Comparator<Item> ascending, Predicate<Item> isNull) {}

    private static <C> Field field(SerializableFunction<Item, C> function, Comparator<? super C> order) {
        Function<Item, C> plain = item -> {
            try {
                return function.apply(item);
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        };
        return new Field(
                function, Comparator.comparing(plain, Comparator.nullsFirst(order)), item -> plain.apply(item) == null);
    }

    private static final List<Field> FIELDS = List.of(
            field(Item::text, Comparator.naturalOrder()),
            field(Item::number, Comparator.naturalOrder()),
            field(Item::real, Comparator.comparing(real -> real + 0.0)),
            field(Item::decimal, Comparator.naturalOrder()),
            field(Item::time, Comparator.naturalOrder()),
            field(Item::version, Comparator.naturalOrder()),
            field(Item::state, Comparator.naturalOrder()),
            field(item -> item.id() % 3 == 0, Comparator.naturalOrder()),
            field(
                    Item::place,
                    Comparator.comparing(Place::name, Comparator.nullsFirst(String::compareTo))
                            .thenComparing(Place::floor)));

    @SafeVarargs
    private static <T> T any(Random random, T... values) {
        return random.nextInt(6) == 0 ? null : values[random.nextInt(values.length)];
    }

    private static List<Item> items(Random random, int count) {
        List<Item> items = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            String text = any(
                    random,
                    "",
                    "a",
                    "a\0",
                    "ab",
                    "\u00fd",
                    "\u00fe",
                    "\u00ff",
                    "\u0100",
                    "\uffff",
                    "\ud83d\ude00",
                    "a long common prefix " + random.nextInt(count));
            items.add(new Item(
                    id,
                    text,
                    any(random, Integer.MIN_VALUE, -1, 0, 1, 256, random.nextInt()),
                    any(random, Double.NaN, -0.0, 0.0, -1.5, 2.5, Double.NEGATIVE_INFINITY),
                    any(
                            random,
                            BigDecimal.ZERO,
                            new BigDecimal("0.00"),
                            BigDecimal.ONE,
                            new BigDecimal("1.0"),
                            new BigDecimal("-1E+30"),
                            new BigDecimal("12345678901234567890.5"),
                            BigDecimal.valueOf(random.nextInt(2_000) - 1_000, random.nextInt(4))),
                    any(random, Instant.ofEpochSecond(random.nextInt(3) - 1, random.nextInt(3))),
                    any(random, new Place(any(random, "a", "b"), random.nextInt(3) - 1)),
                    any(random, new Version(random.nextInt(9))),
                    any(random, Thread.State.values())));
        }
        return items;
    }

    private static List<Integer> ids(List<Item> items) {
        return items.stream().map(Item::id).toList();
    }

    private static void check(Random random, Dataset<Item> rows, List<Item> items) {
        Ordering<Item> ordering = null;
        Comparator<Item> naive = Comparator.comparing(unused -> 0);
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            Field field = FIELDS.get(random.nextInt(FIELDS.size()));
            boolean isDescending = random.nextBoolean();
            boolean nullsFirst = random.nextBoolean();
            Ordering<Item> next = isDescending ? descending(field.function()) : ascending(field.function());
            next = nullsFirst ? next.nullsFirst() : next.nullsLast();
            ordering = ordering == null ? next : ordering.then(next);
            naive = naive.thenComparing(item -> field.isNull().test(item) != nullsFirst)
                    .thenComparing(isDescending ? field.ascending().reversed() : field.ascending());
        }
        List<Integer> expected = ids(items.stream().sorted(naive).toList());
        assertThat(ids(items.stream().sorted(ordering).toList())).isEqualTo(expected);
        assertThat(ids(rows.orderBy(ordering).collect())).isEqualTo(expected);
        int limit = random.nextInt(60);
        assertThat(ids(rows.orderBy(ordering).limit(limit).collect())).isEqualTo(expected.subList(0, limit));
    }

    private void compare(int seeds) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "3")) {
            Seeds.each("OrderByTest", seeds, seed -> {
                Random random = new Random(seed);
                List<Item> items = items(random, 60 + random.nextInt(900));
                check(random, cluster.session().of(items), items);
            });
        }
    }

    @Test
    void fieldsSortAsInAList() {
        compare(8);
    }

    @Test
    @Tag("fuzz")
    void fieldsSortAsInAListWithManySeeds() {
        compare(200);
    }

    @Test
    @Tag("fuzz")
    void sortsSpill() {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.05",
                "evenkeel.spill.blockSize",
                "4k",
                "evenkeel.default.parallelism",
                "2")) {
            List<Item> items = items(new Random(50), 40_000);
            Dataset<Item> rows = cluster.session().of(items);
            Seeds.each("OrderByTest#sortsSpill", 6, seed -> check(new Random(seed), rows, items));
            assertThat(cluster.spills()).isGreaterThan(6);
        }
    }

    @Test
    void aComparatorDoesNotPruneWhatTheRowsOwnMethodsRead() {
        List<User> users = IntStream.range(0, 5_000)
                .mapToObj(n -> new User(n * 7919 % 90, "user" + n))
                .toList();
        SerializableComparator<User> byAge = (left, right) -> Integer.compare(left.age(), right.age());
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "2")) {
            assertThat(cluster.session().of(users).cache().orderBy(byAge).collect())
                    .isEqualTo(users.stream().sorted(byAge).toList());
        }
    }

    @Test
    void comparatorsPairsAndLimits() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "3")) {
            Dataset<String> words = cluster.session().of(List.of("b1", "A2", "a1", "B0"));
            assertThat(words.keyBy(word -> Pair.of(word.charAt(0), word.charAt(1)))
                            .sortByKey()
                            .values()
                            .collect())
                    .containsExactly("A2", "B0", "a1", "b1");
            assertThat(words.orderBy(String.CASE_INSENSITIVE_ORDER).collect()).containsExactly("a1", "A2", "B0", "b1");
            assertThat(words.keyBy(word -> word)
                            .sortByKey(Comparator.reverseOrder())
                            .limit(2)
                            .keys()
                            .collect())
                    .containsExactly("b1", "a1");
            assertThat(words.map(StringBuilder::new)
                            .orderBy((left, right) -> left.charAt(1) - right.charAt(1))
                            .map(Object::toString)
                            .collect())
                    .containsExactly("B0", "b1", "a1", "A2");
            assertThat(words.distinctBy(word -> word.charAt(1)).count()).isEqualTo(3);

            Dataset<Row> places =
                    cluster.session().of(List.of(new Place("a", 1))).toRows();
            assertThat(places.sortBy(row -> row.getString("name")).limit(0).schema())
                    .isEqualTo(places.schema());

            Dataset<Long> numbers = cluster.session().range(0, 30_000);
            assertThat(numbers.orderBy((left, right) -> Long.compare(right, left))
                            .first())
                    .isEqualTo(29_999);
            assertThat(numbers.limit(3).collect()).containsExactly(0L, 1L, 2L);
            assertThat(numbers.limit(0).count()).isZero();
            assertThat(numbers.sortByDescending(n -> n).limit(2).explain())
                    .contains("top 2")
                    .doesNotContain("range(3)");
            assertThat(numbers.sortByDescending(n -> n).limit(12_000).collect())
                    .hasSize(12_000)
                    .startsWith(29_999L)
                    .endsWith(18_000L);
            assertThat(cluster.session().range(0, Long.MAX_VALUE).limit(5).count())
                    .isEqualTo(5);
            assertThatThrownBy(() -> numbers.limit(-1)).hasMessageContaining("cannot be negative");
            assertThatThrownBy(() -> numbers.limit(1).withPartitions(2)).isInstanceOf(EngineException.class);
            assertThatThrownBy(
                            () -> numbers.orderBy(ascending(n -> new int[] {1})).collect())
                    .hasStackTraceContaining("natural order");
        }
    }
}
