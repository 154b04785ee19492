package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.CustomAccumulator;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Zero values, cached rows and reused buffers: results are the same as with a new object for every row. */
class MutableValuesTest {

    private static final int ROWS = 1_200;
    private static final ThreadLocal<long[]> BUFFER = ThreadLocal.withInitial(() -> new long[1]);

    record Row(long id) {}

    @TempDir
    Path directory;

    private TestCluster cluster;
    private EngineSession session;

    @BeforeEach
    void start() {
        cluster = TestCluster.of(1, 2, directory);
        session = cluster.session();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static long[] reused(long number) {
        long[] buffer = BUFFER.get();
        buffer[0] = number;
        return buffer;
    }

    private static long[] addInto(long[] sum, long[] more) {
        sum[0] += more[0];
        return sum;
    }

    private Dataset<Long> csv() throws IOException {
        Path path = Files.writeString(
                directory.resolve("rows.csv"),
                IntStream.range(0, ROWS).mapToObj(Integer::toString).collect(Collectors.joining("\n", "id\n", "\n")));
        return session.csv(path.toString()).minPartitions(2).records(Row.class).map(Row::id);
    }

    /** The content of a result, with lists in sorted order. */
    private static String text(Object value) {
        if (value instanceof long[] numbers) {
            return Arrays.toString(numbers);
        } else if (value instanceof Pair<?, ?> pair) {
            return text(pair.key()) + "=" + text(pair.value());
        } else if (value instanceof Iterable<?> elements) {
            List<String> texts = new ArrayList<>();
            elements.forEach(element -> texts.add(text(element)));
            return texts.stream().sorted().toList().toString();
        }
        return String.valueOf(value);
    }

    private Map<String, Function<SerializableFunction<Long, long[]>, Object>> programs(Dataset<Long> numbers) {
        Function<SerializableFunction<Long, long[]>, KeyedDataset<long[], Long>> asKey =
                box -> numbers.keyBy(n -> box.apply(n % 40));
        Function<SerializableFunction<Long, long[]>, KeyedDataset<Long, long[]>> asValue =
                box -> numbers.keyBy(n -> n % 40).mapValues(box);
        KeyedDataset<Long, Long> other = session.range(0, 3).keyBy(n -> n);
        Map<String, Function<SerializableFunction<Long, long[]>, Object>> all = new LinkedHashMap<>();
        all.put("key, sum", box -> asKey.apply(box).reduceByKey(Long::sum).collect());
        all.put(
                "key, reduce",
                box -> asKey.apply(box).reduceByKey((a, b) -> a + b).collect());
        all.put(
                "key, average",
                box -> asKey.apply(box).aggregate(Aggregators.sumDouble(n -> n)).collect());
        all.put("key, group", box -> asKey.apply(box).groupByKey().collect());
        all.put(
                "key, two stages",
                box -> asKey.apply(box)
                        .withSkew(Skew.twoStage())
                        .reduceByKey(Long::sum)
                        .collect());
        all.put(
                "key, join",
                box -> asKey.apply(box)
                        .withSkew(Skew.broadcast())
                        .join(other.values().keyBy(box))
                        .values()
                        .collect());
        all.put(
                "distinct",
                box -> numbers.map(n -> box.apply(n % 40)).distinct().collect());
        all.put(
                "reduceByKey",
                box -> asValue.apply(box)
                        .reduceByKey(MutableValuesTest::addInto)
                        .collect());
        all.put(
                "in place",
                box -> numbers.keyBy(n -> n % 40)
                        .partitionByHash()
                        .mapValues(box)
                        .reduceByKey(MutableValuesTest::addInto)
                        .collect());
        all.put(
                "larger",
                box -> asValue.apply(box)
                        .reduceByKey((a, b) -> a[0] > b[0] ? a : b)
                        .collect());
        all.put(
                "latestByKey",
                box -> asValue.apply(box).latestByKey(value -> value[0]).collect());
        all.put(
                "list",
                box -> asValue.apply(box).aggregate(Aggregators.collectToList()).collect());
        all.put(
                "distinct values",
                box -> asValue.apply(box).aggregate(Aggregators.distinct()).collect());
        for (int count : new int[] {2, 20}) {
            all.put(
                    "top " + count,
                    box -> asValue.apply(box)
                            .aggregate(Aggregators.<long[]>top(count, (a, b) -> Long.compare(a[0], b[0])))
                            .collect());
        }
        all.put("groupByKey", box -> asValue.apply(box).groupByKey().collect());
        all.put("sortByKey", box -> asValue.apply(box).sortByKey().collect());
        all.put("join", box -> asValue.apply(box).join(other).collect());
        all.put(
                "broadcast",
                box -> other.withSkew(Skew.broadcast()).join(asValue.apply(box)).collect());
        all.put("cartesian", box -> numbers.map(box).cartesian(other).collect());
        all.put("repartition", box -> numbers.map(box).repartition(3).collect());
        all.put("top", box -> numbers.map(box).top(5, (long[] value) -> value[0]));
        all.put("collect", box -> numbers.map(box).collect());
        all.put("take", box -> numbers.map(box).take(5));
        all.put("takeSample", box -> numbers.map(box).takeSample(false, 5, 1));
        all.put(
                "reduce",
                box -> numbers.map(box).reduce(MutableValuesTest::addInto).orElseThrow());
        all.put(
                "treeReduce",
                box -> numbers.map(box).treeReduce(MutableValuesTest::addInto).orElseThrow());
        return all;
    }

    @Test
    void aReusedBufferGivesTheResultOfNewObjects() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (Dataset<Long> numbers : List.of(session.range(0, ROWS), csv())) {
            programs(numbers)
                    .forEach((name, program) -> softly.assertThat(text(program.apply(MutableValuesTest::reused))
                                    .equals(text(program.apply(n -> new long[] {n}))))
                            .as(name)
                            .isTrue());
        }
        softly.assertAll();
    }

    @Test
    void aFunctionThatModifiesItsFirstArgumentChangesNeitherZeroNorCachedRows() throws IOException {
        long[] zero = {1_000};
        KeyedDataset<Long, long[]> ones =
                csv().keyBy(n -> n % 40).mapValues(n -> new long[] {1}).cache();
        for (int run = 0; run < 2; run++) {
            assertThat(ones.foldByKey(zero, MutableValuesTest::addInto)
                            .values()
                            .map(sum -> sum[0])
                            .collect())
                    .hasSize(40)
                    .containsOnly(1_000L + ROWS / 40);
            assertThat(ones.values().fold(zero, MutableValuesTest::addInto)).containsExactly(1_000 + ROWS);
            assertThat(ones.values().treeReduce(MutableValuesTest::addInto).orElseThrow())
                    .containsExactly(ROWS);
            assertThat(ones.combineByKey(one -> one, MutableValuesTest::addInto, MutableValuesTest::addInto)
                            .count())
                    .isEqualTo(40);
        }
        assertThat(zero).containsExactly(1_000);
        assertThat(ones.values().map(one -> one[0]).distinct().collect()).containsExactly(1L);
    }

    record Currency(long id, String code) implements Serializable {
        static final Currency EURO = new Currency(0, "EUR");

        private Object readResolve() {
            return code.equals(EURO.code) ? EURO : this;
        }
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // readResolve preserves the identity
    void readResolveOfARecordRunsOnWholeRowsInBatchesToo() {
        Dataset<Currency> rows = session.range(0, 5_000).map(n -> n % 2 == 0 ? Currency.EURO : new Currency(n, "USD"));

        assertThat(rows.repartition(1).filter(row -> row == Currency.EURO).count())
                .isEqualTo(2_500);
        assertThat(rows.sortBy(row -> -row.id()).limit(2).map(Currency::id).collect())
                .containsExactly(4_999L, 4_997L);
    }

    @Test
    void anAccumulatorStartsFromACopyOfItsZero() throws Exception {
        long[] zero = {0};
        CustomAccumulator<long[], long[]> sum =
                session.accumulator("sum", zero, MutableValuesTest::addInto, MutableValuesTest::addInto);
        for (int run = 1; run <= 2; run++) {
            session.range(0, 100).foreach(n -> sum.add(new long[] {1}));
            assertThat(sum.value()).containsExactly(100L * run);
        }
        assertThat(zero).containsExactly(0);
    }
}
