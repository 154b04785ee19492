package io.evenkeel.perf.stats;

import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.BinomialDistribution;

/**
 * The median ratio of paired measurements, with the 95 % confidence interval of a sign test. That test assumes nothing about the
 * distribution, so a run that the machine delays does not distort it. With fewer than six pairs the interval is the whole range,
 * and its confidence is lower.
 */
public record PairedRatio(double median, double low, double high) {

    /** Returns the ratio of each measurement to the baseline with the same index. */
    public static PairedRatio of(double[] measured, double[] baseline) {
        int pairs = measured.length;
        double[] ratios = IntStream.range(0, pairs)
                .mapToDouble(pair -> measured[pair] / baseline[pair])
                .sorted()
                .toArray();
        int outside = Math.max(0, new BinomialDistribution(pairs, 0.5).inverseCumulativeProbability(0.025) - 1);
        return new PairedRatio(
                (ratios[(pairs - 1) / 2] + ratios[pairs / 2]) / 2, ratios[outside], ratios[pairs - 1 - outside]);
    }

    /** Returns the median and its interval, such as {@code 0.950 (0.912 to 0.987)}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.3f (%.3f to %.3f)", median, low, high);
    }
}
