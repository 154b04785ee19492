package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.maxBy;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.minBy;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aggregates whose states are numbers, objects and selected rows side by side, against streams. */
@SuppressWarnings("NullAway") // the fields and results are nullable
final class MixedStatesTest {

    @TempDir
    private Path directory;

    record Event(int user, Instant time, String url, LocalDate day, BigDecimal price) {}

    record Summary(
            int user, long events, BigDecimal spent, LocalDate since, String top, String landing, BigDecimal last) {}

    /** Nulls and large decimals start late, so that the tasks disagree on the types of their states. Times are distinct. */
    private static List<Event> events(Random random, int count, int users) {
        int firstNull = random.nextInt(count);
        List<Event> events = new ArrayList<>();
        for (int row = 0; row < count; row++) {
            int nulls = row < firstNull ? 0 : 3;
            boolean isLarge = row > count - count / 10 && random.nextInt(200) == 0;
            events.add(new Event(
                    random.nextInt(users),
                    random.nextInt(8) < nulls ? null : Instant.ofEpochSecond(random.nextInt(50) - 25, row),
                    random.nextInt(8) < nulls ? null : "/é" + random.nextInt(count),
                    random.nextInt(8) < nulls ? null : LocalDate.ofEpochDay(random.nextInt(90_000) - 30_000L),
                    random.nextInt(8) < nulls
                            ? null
                            : BigDecimal.valueOf(random.nextInt(9_000), 2)
                                    .add(isLarge ? BigDecimal.TEN.pow(25) : BigDecimal.ZERO)));
        }
        return events;
    }

    private static <T> Stream<T> present(List<Event> group, Function<Event, T> field) {
        return group.stream().map(field).filter(Objects::nonNull);
    }

    private static <T> List<T> byTime(List<Event> group, Function<Event, T> field) {
        return present(
                        group.stream()
                                .filter(event -> event.time() != null)
                                .sorted(comparing(Event::time))
                                .toList(),
                        field)
                .toList();
    }

    private static Summary summary(List<Event> group) {
        List<String> urls = byTime(group, Event::url);
        List<BigDecimal> prices = byTime(group, Event::price);
        return new Summary(
                group.get(0).user(),
                group.size(),
                present(group, Event::price).reduce(BigDecimal::add).orElse(null),
                present(group, Event::day).min(naturalOrder()).orElse(null),
                present(group, Event::url).max(naturalOrder()).orElse(null),
                urls.isEmpty() ? null : urls.get(0),
                prices.isEmpty() ? null : prices.get(prices.size() - 1));
    }

    private static <R> void assertRows(Dataset<R> actual, Set<Summary> groups, Function<Summary, R> shown) {
        Set<R> expected = groups.stream().map(shown).collect(Collectors.toSet());
        List<R> rows = actual.collect();
        assertThat(rows.stream().filter(row -> !expected.contains(row)).limit(3))
                .isEmpty();
        assertThat(new HashSet<>(rows)).hasSameSizeAs(rows).hasSameSizeAs(expected);
    }

    private static void check(Dataset<Event> rows, Set<Summary> expected) {
        assertRows(
                rows.aggregateBy(
                        key(Event::user),
                        count(),
                        sumDecimal(Event::price),
                        min(Event::day),
                        max(Event::url),
                        minBy(Event::url, Event::time),
                        maxBy(Event::price, Event::time),
                        Summary::new),
                expected,
                summary -> summary);
        assertRows(
                rows.aggregateBy(
                        key(Event::user),
                        count(),
                        minBy(Event::url, Event::time),
                        (user, events, landing) -> user + " " + events + " " + landing),
                expected,
                summary -> summary.user() + " " + summary.events() + " " + summary.landing());
        assertRows(
                rows.keyBy(Event::user).aggregate(maxBy(Event::price, Event::time)),
                expected,
                summary -> Pair.of(summary.user(), summary.last()));
    }

    /** Checks objects, columns, and a task that gets both. */
    private void compare(TestCluster cluster, List<Event> events, String name) {
        Set<Summary> expected = events.stream().collect(Collectors.groupingBy(Event::user)).values().stream()
                .map(MixedStatesTest::summary)
                .collect(Collectors.toSet());
        int half = events.size() / 2;
        check(cluster.session().of(events), expected);
        check(inFile(cluster, events, name), expected);
        check(
                inFile(cluster, events.subList(0, half), name + " half")
                        .union(cluster.session().of(events.subList(half, events.size())))
                        .coalesce(1),
                expected);
    }

    private Dataset<Event> inFile(TestCluster cluster, List<Event> events, String name) {
        String path = directory.resolve(name).toString();
        cluster.session().of(events).writeCsv(path).saveRecords(Event.class);
        return cluster.session().csv(path).records(Event.class);
    }

    private void compare(int seeds, int rows) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "2")) {
            Seeds.each("MixedStatesTest", seeds, seed -> {
                Random random = new Random(seed);
                compare(cluster, events(random, rows, 1 + random.nextInt(rows / 2)), "events" + seed);
            });
        }
    }

    /** A record of numbers and times, which many groups keep unboxed until one has a null or a large decimal. */
    record Total(long events, Instant time, LocalDate day, BigDecimal price) {

        static Total of(Event event) {
            return new Total(1, event.time(), event.day(), event.price());
        }

        Total plus(Total other) {
            return new Total(
                    events + other.events,
                    time.isAfter(other.time) ? time : other.time,
                    day == null || other.day == null ? null : day.isAfter(other.day) ? day : other.day,
                    price.add(other.price));
        }
    }

    @Test
    void manyRecordStatesSurviveValuesThatDoNotFitWords() {
        Random random = new Random(3);
        List<Event> events = new ArrayList<>();
        for (int row = 0; row < 50_000; row++) {
            events.add(new Event(
                    random.nextInt(20_000),
                    Instant.ofEpochSecond(random.nextInt(), row),
                    null,
                    row == 45_000 ? null : LocalDate.ofEpochDay(random.nextInt(90_000) - 30_000L),
                    row == 30_000 ? BigDecimal.TEN.pow(25) : BigDecimal.valueOf(random.nextInt(), row % 3)));
        }
        Map<Integer, Total> expected = events.stream().collect(Collectors.toMap(Event::user, Total::of, Total::plus));
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "1")) {
            for (Dataset<Event> rows : List.of(cluster.session().of(events), inFile(cluster, events, "events"))) {
                Map<Integer, Total> actual =
                        rows.keyBy(Event::user).mapValues(Total::of).reduceByKey(Total::plus).collect().stream()
                                .collect(Collectors.toMap(Pair::key, Pair::value));
                assertThat(actual.equals(expected)).as("the totals").isTrue();
            }
        }
    }

    @Test
    void severalDistinctCountsCallAnImpureFunctionOncePerRow() {
        List<Event> events = events(new Random(4), 3_000, 40);
        List<Object> expected = List.of(
                present(events, Event::url).distinct().count(),
                present(events, Event::price).reduce(BigDecimal::add).orElseThrow(),
                present(events, Event::day).distinct().count(),
                present(events, Event::user).distinct().count());
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "3")) {
            Dataset<Event> rows = inFile(cluster, events, "events");
            var calls = cluster.session().longAccumulator("calls");
            Dataset<Event> counted = rows.map(event -> {
                calls.add(1);
                return event;
            });
            assertThat(distinctCounts(rows).collect()).containsExactly(expected);
            assertThat(distinctCounts(counted).collect()).containsExactly(expected);
            assertThat(calls.value()).isEqualTo(events.size());
            assertThat(distinctCounts(rows.filter(event -> event.user() < 0)).collect())
                    .containsExactly(Arrays.asList(0L, null, 0L, 0L));
        }
    }

    private static Dataset<List<Object>> distinctCounts(Dataset<Event> rows) {
        return rows.aggregateBy(
                countDistinct(Event::url),
                sumDecimal(Event::price),
                countDistinct(Event::day),
                countDistinct(Event::user),
                Arrays::<Object>asList);
    }

    private static BigDecimal price(long row, int users) {
        return new BigDecimal(row >= users && row % 100 == 0 ? "0.3333333333333333" : "1000000.00");
    }

    /** All partial sums fit their words. Sums of over 18 digits appear only when the spilled ones are merged. */
    @Test
    void statesMayStopBeingColumnarAfterASpill() {
        int users = 40_000;
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.05",
                "evenkeel.default.parallelism",
                "2")) {
            List<Pair<Integer, BigDecimal>> sums = cluster.session()
                    .range(0, 2L * users)
                    .map(row -> new Event((int) (row % users), null, null, null, price(row, users)))
                    .aggregateBy(key(Event::user), sumDecimal(Event::price), Pair::of)
                    .withPartitions(1)
                    .collect();
            assertThat(cluster.spills()).isPositive();
            Map<Integer, BigDecimal> byUser = sums.stream().collect(Collectors.toMap(Pair::key, Pair::value));
            assertThat(byUser.size()).isEqualTo(users);
            byUser.forEach((user, sum) ->
                    assertThat(sum).isEqualTo(price(user, users).add(price(users + user, users))));
        }
    }

    @Test
    @Tag("scaled")
    void resultsFollowSql() {
        compare(Scale.of(1, 2), 6_000);
    }

    @Test
    @Tag("fuzz")
    void resultsFollowSqlWithManyGroups() {
        compare(5, 60_000);
    }

    @Test
    @Tag("fuzz")
    void rowsPassThroughAndStatesSpill() {
        try (TestCluster cluster = TestCluster.of(
                new ExecutorSize(1, 1, ByteSize.ofMib(64)),
                directory,
                "evenkeel.memory.fraction",
                "0.1",
                "evenkeel.default.parallelism",
                "2")) {
            compare(cluster, events(new Random(7), 400_000, 2_000_000), "events");
        }
    }
}
