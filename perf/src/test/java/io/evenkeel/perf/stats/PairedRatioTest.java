package io.evenkeel.perf.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PairedRatioTest {

    /** The bounds are the ranks of the tables for the confidence interval of a median. */
    @ParameterizedTest
    @CsvSource({"1, 1, 1, 1", "6, 3.5, 1, 6", "9, 5, 2, 8", "20, 10.5, 6, 15", "100, 50.5, 40, 61"})
    void theIntervalHasTheRanksOfASignTest(int pairs, double median, double low, double high) {
        double[] baseline = IntStream.rangeClosed(1, pairs).asDoubleStream().toArray();
        double[] measured = IntStream.range(0, pairs)
                .mapToDouble(pair -> baseline[pair] * (pairs - pair))
                .toArray();

        assertThat(PairedRatio.of(measured, baseline)).isEqualTo(new PairedRatio(median, low, high));
    }
}
