package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.task.ExecutorSize;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Records that are kept, and so lie in columns, give by key what the same records give one by one. */
@Timeout(120)
@SuppressWarnings("NullAway") // functions may give null, which their type does not say
class KeptRecordsByKeyTest {

    @TempDir
    private Path directory;

    record Row(
            @Nullable String word,
            int small,
            long large,
            double ratio,
            @Nullable Integer boxed,
            @Nullable Long number) {}

    record Two(@Nullable String word, int small) {}

    private static final List<SerializableFunction<Row, @Nullable Object>> KEYS = List.of(
            Row::word,
            Row::small,
            Row::large,
            Row::ratio,
            Row::boxed,
            row -> row.small() % 2 == 0 ? (Object) row.small() : row.large(),
            row -> new Two(row.word(), row.small()),
            row -> row.small() % 7,
            row -> List.of(row.small()));

    private static final List<Aggregator<Row, ?>> AGGREGATORS = List.of(
            Aggregators.sumLong(Row::large),
            Aggregators.minLong(row -> row.small() - 50L),
            Aggregators.maxLong(Row::small),
            Aggregators.<Row>statistics(Row::ratio).mapped(Object::toString),
            Aggregators.both(Aggregators.count(), Aggregators.average(Row::small)),
            Aggregators.both(
                    Aggregators.sumLong(Row::small),
                    Aggregators.both(Aggregators.count(), Aggregators.maxLong(Row::large))),
            Aggregators.both(Aggregators.count(), Aggregators.<Row>countDistinct()),
            Aggregators.sumLong(Long::longValue).on(Row::large));

    private static List<Row> rows(Random random, int count) {
        int different = 1 << random.nextInt(14);
        double[] ratios = {0.0, -0.0, Double.NaN, 1.5, -2, 1e300};
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = random.nextInt(different);
            rows.add(new Row(
                    number % 50 == 7 ? null : "w" + number,
                    number - 100,
                    (long) number << 33,
                    ratios[random.nextInt(ratios.length)],
                    number % 11 == 3 ? null : (Integer) number,
                    number % 13 == 4 ? null : (Long) (long) number));
        }
        return rows;
    }

    private static Map<@Nullable Object, Object> byKey(
            Dataset<Row> rows, SerializableFunction<Row, @Nullable Object> key, Aggregator<Row, ?> aggregator) {
        Map<@Nullable Object, Object> results = new HashMap<>();
        for (Pair<@Nullable Object, ?> pair :
                rows.keyBy(key).aggregate(aggregator).collect()) {
            assertThat(results.put(pair.key(), pair.value())).isNull();
        }
        return results;
    }

    @Test
    @Tag("scaled")
    void resultsAreThoseOfRowsOneByOne() {
        Seeds.each("KeptRecordsByKeyTest", Scale.of(2, 6), seed -> {
            Random random = new Random(seed);
            boolean isSmall = random.nextInt(3) == 0;
            ExecutorSize size = new ExecutorSize(1, 2, ByteSize.ofMib(64));
            String fraction = isSmall ? "0.12" : "0.6";
            try (TestCluster cluster = TestCluster.of(size, directory, "evenkeel.memory.fraction", fraction)) {
                List<Row> all = rows(random, 5_000 + random.nextInt(20_000));
                Dataset<Row> plain = cluster.session().of(all);
                Dataset<Row> kept = plain.cache();
                assertThat(kept.count()).isEqualTo(all.size());
                for (int i = 0; i < 8; i++) {
                    var key = KEYS.get(random.nextInt(KEYS.size()));
                    var aggregator = AGGREGATORS.get(random.nextInt(AGGREGATORS.size()));
                    int least = random.nextInt(100);
                    boolean hasSteps = random.nextBoolean();
                    Dataset<Row> some = hasSteps ? steps(kept, least) : kept;
                    Dataset<Row> expected = hasSteps ? steps(plain, least) : plain;
                    assertThat(byKey(some, key, aggregator)).isEqualTo(byKey(expected, key, aggregator));
                    assertThat(some.summarize(aggregator)).isEqualTo(expected.summarize(aggregator));
                }
            }
        });
    }

    private static Dataset<Row> steps(Dataset<Row> rows, int least) {
        return rows.filter(row -> row.small() >= least)
                .map(row -> new Row(row.word() + "!", row.small() / 2, -row.large(), 1, row.boxed(), null))
                .filter(row -> row.small() % 3 != 0);
    }

    @Test
    void nullsAndWhatIsNoLongAreCombinedAsObjects() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            List<Row> all = rows(new Random(1), 10_000);
            Dataset<Row> kept = cluster.session()
                    .of(all)
                    .filter(row -> row.number() != null)
                    .cache();
            long expected = all.stream()
                    .filter(row -> row.number() != null)
                    .mapToLong(row -> row.number())
                    .sum();
            assertThat(kept.keyBy(row -> 1)
                            .mapValues(Row::number)
                            .reduceByKey(Long::sum)
                            .values()
                            .collect())
                    .containsExactly(expected);
            assertThatThrownBy(() -> cluster.session()
                            .of(all)
                            .cache()
                            .keyBy(row -> 1)
                            .mapValues(Row::number)
                            .reduceByKey(Long::sum)
                            .count())
                    .hasStackTraceContaining("NullPointerException");
        }
    }

    /** All rows together, as if they had one key. */
    @Test
    void whatAllRowsAreReducedTo() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            List<Row> all = rows(new Random(3), 10_000);
            Dataset<Row> kept = cluster.session().of(all).cache();
            assertThat(kept.count()).isEqualTo(10_000);
            assertThat(kept.map(Row::large).reduce(Long::sum))
                    .contains(all.stream().mapToLong(Row::large).sum());
            assertThat(kept.filter(row -> row.small() > 5).map(Row::small).reduce((a, b) -> a > b ? a : b))
                    .isEqualTo(all.stream().map(Row::small).filter(n -> n > 5).max(Integer::compare));
            assertThat(kept.filter(row -> row.small() > 1 << 20).map(Row::large).reduce(Long::sum))
                    .isEmpty();
            int bad = all.get(5_000).small();
            assertThatThrownBy(() -> kept.summarize(Aggregators.sumLong(row -> 1 / (row.small() - bad))))
                    .hasMessageContaining("small=" + bad + ",")
                    .hasStackTraceContaining("/ by zero");
        }
    }

    @Test
    void eachFunctionIsCalledOnceForEachRow() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Row> kept =
                    cluster.session().of(rows(new Random(2), 10_000)).cache();
            kept.count();
            LongAccumulator keys = cluster.session().longAccumulator("keys");
            LongAccumulator values = cluster.session().longAccumulator("values");
            kept.keyBy(row -> {
                        keys.add(1);
                        return row.small();
                    })
                    .mapValues(row -> {
                        values.add(1);
                        return row;
                    })
                    .aggregate(Aggregators.both(Aggregators.count(), Aggregators.sumLong(Row::large)))
                    .count();
            assertThat(keys.value()).isEqualTo(10_000);
            assertThat(values.value()).isEqualTo(10_000);
        }
    }

    @Test
    void aFailureNamesItsRow() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            List<Row> all = new ArrayList<>(rows(new Random(3), 10_000));
            all.set(7_777, new Row("the culprit", 0, 0, 0, null, null));
            Dataset<Row> kept = cluster.session().of(all).cache();
            kept.count();
            assertThatThrownBy(() -> kept.keyBy(row -> {
                                if ("the culprit".equals(row.word())) {
                                    throw new IllegalStateException("not this one");
                                }
                                return row.small();
                            })
                            .aggregate(Aggregators.sumLong(Row::large))
                            .count())
                    .hasStackTraceContaining("not this one")
                    .hasMessageContaining("the culprit");
        }
    }

    @Test
    void anAggregationWithoutPartsGivesEachKey() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Row> kept =
                    cluster.session().of(rows(new Random(4), 10_000)).cache();
            kept.count();
            assertThat(kept.keyBy(row -> row.small() % 3 == 0)
                            .aggregate(Aggregators.<Row>allOf(List.of()))
                            .values()
                            .collect())
                    .containsExactly(List.of(), List.of());
        }
    }

    record Line(int number, String word) {}

    /** A reader fills the same columns again and again unless it is told that they are kept. */
    @Test
    void rowsOfAFileThatAreKeptBehindAStepStayAsTheyWere() throws IOException {
        List<Line> lines = IntStream.range(0, 60_000)
                .mapToObj(i -> new Line(i, "w" + i % 7))
                .toList();
        Path file = Files.write(
                directory.resolve("lines.csv"),
                Stream.concat(Stream.of("number,word"), lines.stream().map(line -> line.number() + "," + line.word()))
                        .toList());
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Line> kept = cluster.session()
                    .csv(file.toString())
                    .records(Line.class)
                    .keyBy(Line::word)
                    .values()
                    .cache();
            assertThat(kept.collect().equals(lines)).isTrue();
        }
    }

    @Test
    void onlyTheFirstOfKeptPairsLacksAValue() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            Dataset<Pair<Long, Long>> pairs = cluster.session().range(0, 1_000).map(i -> Pair.of(i, i == 0 ? null : i));
            assertThat(pairs.cache().collect()).isEqualTo(pairs.collect());
        }
    }
}
