package io.evenkeel.internal.scheduler.local;

import static java.lang.Double.MAX_VALUE;
import static java.lang.Double.NEGATIVE_INFINITY;
import static java.lang.Double.NaN;
import static java.lang.Double.POSITIVE_INFINITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.LongAccumulator;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aggregates of infinities, of numbers near the limits of a double, of large values, and of null. */
class AggregateLimitsTest {
    @AutoClose
    private static final EngineSession SESSION =
            EngineSession.builder().master("local[2]").build();

    /** Asserts a result both for adding the numbers to one state and for merging a state of each. */
    private static <R> void assertResult(Aggregator<Double, R> aggregator, R expected, Double... numbers) {
        Dataset<Double> rows = SESSION.of(List.of(numbers));
        assertThat(rows.summarize(aggregator)).contains(expected);
        assertThat(rows.coalesce(1).summarize(aggregator)).contains(expected);
    }

    @Test
    void meansAndMediansAreInfiniteOnlyIfTheyShouldBe() {
        for (Aggregator<Double, Double> middle :
                List.of(Aggregators.<Double>average(n -> n), Aggregators.<Double>median(n -> n))) {
            assertResult(middle, POSITIVE_INFINITY, POSITIVE_INFINITY, 1.0);
            assertResult(middle, POSITIVE_INFINITY, 1.0, POSITIVE_INFINITY, POSITIVE_INFINITY, POSITIVE_INFINITY);
            assertResult(middle, NEGATIVE_INFINITY, NEGATIVE_INFINITY, 5.0);
            assertResult(middle, NaN, NEGATIVE_INFINITY, POSITIVE_INFINITY);
            assertResult(middle, 0.0, -MAX_VALUE, MAX_VALUE);
        }
    }

    @Test
    void everyPercentileOfAHundredNumbersIsExact() {
        double[] shares =
                IntStream.rangeClosed(1, 100).mapToDouble(n -> n / 100.0).toArray();
        assertThat(quantiles(
                        IntStream.rangeClosed(1, 100).asDoubleStream().boxed().toList(), shares))
                .containsExactly(IntStream.rangeClosed(1, 100).asDoubleStream().toArray());
        assertThat(quantiles(List.of(1.0, 2.0, 3.0, 4.0, 5.0, 6.0), 5.0 / 6)).containsExactly(5);
        assertThat(quantiles(List.of(2.0, NaN, 1.0), 0)).containsExactly(1);
    }

    private static double[] quantiles(List<Double> numbers, double... shares) {
        return SESSION.of(numbers)
                .summarize(Aggregators.<Double>quantiles(n -> n, shares))
                .orElseThrow();
    }

    @Test
    void aCorrelationDoesNotDependOnTheScale() {
        for (double scale : new double[] {1e80, 1, 1e-90}) {
            assertThat(SESSION.range(0, 9)
                            .summarize(Aggregators.correlation(n -> n * scale, n -> n * scale))
                            .orElseThrow())
                    .isCloseTo(1, within(1e-12));
        }
    }

    record Item(int id, int key) {}

    private static double[] vector(Item item) {
        double[] vector = new double[200_000];
        vector[0] = item.id();
        return vector;
    }

    private static double[] plus(double[] sum, double[] more) {
        sum[0] += more[0];
        return sum;
    }

    /** The vectors of one batch of rows would exceed the heap of the tests. */
    @Test
    @Tag("large")
    void largeComputedValuesAreAggregatedAFewAtATime() {
        Dataset<Item> items = SESSION.range(0, 1_000)
                .coalesce(1)
                .map(n -> new Item(n.intValue(), n.intValue() % 2))
                .cache();
        assertThat(items.count()).isEqualTo(1_000);
        assertThat(items.mapToPair(item -> Pair.of(item.key(), vector(item)))
                        .reduceByKey(AggregateLimitsTest::plus)
                        .mapValues(sum -> sum[0])
                        .collectAsMap())
                .isEqualTo(Map.of(0, 249_500.0, 1, 250_000.0));
        assertThat(items.map(AggregateLimitsTest::vector)
                        .reduce(AggregateLimitsTest::plus)
                        .orElseThrow()[0])
                .isEqualTo(499_500);
    }

    @Test
    void aLongIsNotRoundedToADoubleThatOnlyPrintsLikeIt() {
        Schema doubles = Schema.of().with("x", ColumnType.DOUBLE);
        assertThat(Row.of(doubles, 1L << 60).getDouble("x")).isEqualTo(0x1p60);
        assertThatThrownBy(() -> Row.of(doubles, 1_234_567_890_123_456_770L)).hasMessageContaining("x");
    }

    @Test
    void twoSumsOfOneImpureFunctionBothCallIt() {
        LongAccumulator calls = SESSION.longAccumulator("calls");
        SerializableToDoubleFunction<Long> counted = n -> {
            calls.add(1);
            return n;
        };
        assertThat(SESSION.range(0, 4)
                        .aggregateBy(Aggregators.sumDouble(counted), Aggregators.sumDouble(counted), Pair::of)
                        .collect())
                .containsExactly(Pair.of(6.0, 6.0));
        assertThat(calls.value()).isEqualTo(8);
    }

    @Test
    void aSmallestRowThatIsNullGivesAnEmptyResult() {
        Dataset<Long> rows = SESSION.of(Arrays.asList(2L, null, 1L));
        Comparator<Long> order = Comparator.nullsFirst(Comparator.<Long>naturalOrder());
        assertThat(rows.min(order)).isEmpty();
        assertThat(rows.max(order)).contains(2L);
    }
}
