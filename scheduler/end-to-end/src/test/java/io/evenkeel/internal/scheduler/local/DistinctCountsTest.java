package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.average;
import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Row;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several distinct counts with conditions, against streams, and the number of steps that they take. */
@SuppressWarnings("NullAway") // the fields and results are nullable
final class DistinctCountsTest {

    private static final List<Event> EVENTS = events();

    private static TestCluster cluster;
    private static String path;

    record Event(int page, String visitor, String referrer, int step) {}

    /** No event of page 0 has the last step. */
    private static List<Event> events() {
        Random random = new Random(7);
        return Stream.generate(() -> random.nextInt(40))
                .limit(6_000)
                .map(page -> new Event(
                        page,
                        random.nextInt(9) == 0 ? null : "v" + random.nextInt(90),
                        random.nextInt(9) == 0 ? null : "v" + random.nextInt(90),
                        random.nextInt(page == 0 ? 2 : 3)))
                .toList();
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "3");
        path = directory.resolve("events").toString();
        session().of(EVENTS).writeCsv(path).saveRecords(Event.class);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static EngineSession session() {
        return cluster.session();
    }

    private static Dataset<Event> scan() {
        return session().csv(path).records(Event.class);
    }

    private static long distinct(List<Event> group, SerializableFunction<Event, ?> field) throws Exception {
        Set<Object> values = new HashSet<>();
        for (Event event : group) {
            values.add(field.apply(event));
        }
        return values.stream().filter(Objects::nonNull).count();
    }

    private static void assertCounts(
            Dataset<List<Long>> actual,
            int shuffles,
            SerializableFunction<Event, ?> first,
            SerializableFunction<Event, ?> second)
            throws Exception {
        List<List<Long>> expected = new ArrayList<>();
        for (List<Event> group :
                EVENTS.stream().collect(groupingBy(Event::page)).values()) {
            expected.add(List.of(
                    (long) group.get(0).page(), distinct(group, first), (long) group.size(), distinct(group, second)));
        }
        assertThat(actual.collect()).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(actual.explain().lines().filter(line -> line.strip().startsWith("exchange")))
                .as(actual.explain())
                .hasSize(shuffles);
    }

    private static <T> Dataset<List<Long>> perPage(
            Dataset<T> rows, SerializableFunction<T, Long> page, Aggregator<T, Long> one, Aggregator<T, Long> other) {
        return rows.aggregateBy(key(page), one, count(), other, Arrays::<Long>asList);
    }

    private static void check(
            Dataset<Event> rows,
            int shuffles,
            SerializableFunction<Event, ?> first,
            SerializableFunction<Event, ?> second)
            throws Exception {
        assertCounts(
                perPage(rows, e -> (long) e.page(), countDistinct(first), countDistinct(second)),
                shuffles,
                first,
                second);
    }

    @Test
    void sumsAndAveragesPassThroughBothSteps() {
        SerializableFunction<Event, Integer> step = e -> e.page() == 1 || e.referrer() == null ? null : e.step();
        List<List<Number>> expected = new ArrayList<>();
        EVENTS.stream().collect(groupingBy(Event::page)).forEach((page, group) -> {
            IntSummaryStatistics steps = group.stream()
                    .filter(e -> page != 1 && e.referrer() != null)
                    .mapToInt(Event::step)
                    .summaryStatistics();
            expected.add(Arrays.asList(
                    page,
                    group.stream()
                            .map(Event::visitor)
                            .filter(Objects::nonNull)
                            .distinct()
                            .count(),
                    page == 1 ? null : steps.getAverage(),
                    page == 1 ? null : steps.getSum()));
        });
        assertThat(scan().aggregateBy(
                                key(Event::page),
                                countDistinct(Event::visitor),
                                average(step),
                                sumLong(step),
                                Arrays::<Number>asList)
                        .collect())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void countsOfOneFieldShareTheirSteps() throws Exception {
        for (Dataset<Event> rows : List.of(scan(), session().of(EVENTS))) {
            check(rows, 2, Event::visitor, e -> e.step() == 2 ? e.visitor() : null);
            check(rows, 2, e -> e.step() == 2 ? e.visitor() : null, Event::visitor);
            check(rows, 2, e -> e.step() == 2 ? e.visitor() : null, e -> e.step() > 0 ? e.visitor() : null);
            check(rows, 2, e -> e.visitor() == null ? null : e.step(), e -> e.referrer() == null ? null : e.step());
            check(rows, 2, Event::visitor, e -> e.visitor());
        }
    }

    @Test
    void aCountWithWhereSharesTheStepsOfItsField() throws Exception {
        Aggregator<Event, Long> visitors = countDistinct(Event::visitor);
        assertCounts(
                perPage(scan(), e -> (long) e.page(), visitors.where(e -> e.step() == 1), visitors),
                2,
                e -> e.step() == 1 ? e.visitor() : null,
                Event::visitor);
    }

    @Test
    void countsOfOneColumnShareTheirSteps() throws Exception {
        assertCounts(
                perPage(
                        scan().toRows(),
                        row -> row.getLong("page"),
                        countDistinct((Row row) -> row.getString("visitor")),
                        countDistinct((Row row) -> row.getInt("step") == 2 ? row.getString("visitor") : null)),
                2,
                Event::visitor,
                e -> e.step() == 2 ? e.visitor() : null);
    }

    @Test
    void countsOfOtherValuesHaveTheirOwnSteps() throws Exception {
        check(scan(), 5, Event::visitor, e -> e.step() == 2 ? e.referrer() : null);
        check(scan(), 5, e -> e.step() == 2 ? e.referrer() : null, e -> e.step() == 7 ? e.visitor() : null);
        check(scan(), 5, Event::visitor, e -> e.step() == 2 ? e.referrer() : e.visitor());
        check(scan(), 5, Event::visitor, e -> e.visitor() == null ? "none" : e.visitor());
        check(
                scan(),
                5,
                Event::visitor,
                e -> e.visitor() == null ? null : e.visitor().substring(0, 2));
    }

    @Test
    void aConditionThatNoRowSatisfiesCountsZero() {
        Dataset<List<Long>> counts = scan().aggregateBy(
                        countDistinct((Event e) -> e.step() == 7 ? e.visitor() : null),
                        countDistinct((Event e) -> e.step() == 7 ? e.referrer() : null),
                        countDistinct((Event e) -> e.step() == 8 ? e.referrer() : null),
                        countDistinct(Event::page),
                        Arrays::<Long>asList);

        assertThat(counts.collect()).containsExactly(List.of(0L, 0L, 0L, 40L));
    }

    @Test
    void manyOtherAggregatesAreNotCarriedForEachValue() {
        Aggregator<Event, Long> pages = countDistinct(Event::page);
        Dataset<List<Long>> counts = scan().aggregateBy(
                        pages,
                        pages.where(e -> e.step() == 2),
                        count(),
                        count(Event::page),
                        count(Event::step),
                        count((Event e) -> e),
                        Arrays::<Long>asList);

        assertThat(counts.collect()).containsExactly(List.of(40L, 39L, 6_000L, 6_000L, 6_000L, 6_000L));
        assertThat(counts.explain()).contains("place states");
    }

    @Test
    void anImpureConditionIsTestedOncePerRow() {
        var calls = session().longAccumulator("calls");
        Aggregator<Event, Long> visitors = countDistinct(Event::visitor);
        Aggregator<Event, Long> buyers = visitors.where(e -> {
            calls.add(1);
            return e.step() == 2;
        });

        assertThat(perPage(scan(), e -> (long) e.page(), visitors, buyers).count())
                .isEqualTo(40);
        assertThat(calls.value()).isEqualTo(EVENTS.size());
    }
}
