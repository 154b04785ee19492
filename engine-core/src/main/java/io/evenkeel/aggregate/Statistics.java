package io.evenkeel.aggregate;

import io.evenkeel.internal.exec.aggregate.Moments;

/**
 * Summary statistics, computed in one pass. A small variance stays accurate even if the mean is large. Immutable.
 *
 * @param count the number of values; if it is 0, the sum is 0 and the other components are NaN
 * @param sum the sum, whose rounding error depends on the order of the values
 * @param variance the population variance
 */
public record Statistics(long count, double sum, double mean, double variance, double min, double max) {

    /** Returns the statistics of an empty input. */
    public static Statistics ofNothing() {
        return new Statistics(0, 0, Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }

    /** Returns the population standard deviation, the square root of the variance. */
    public double standardDeviation() {
        return Math.sqrt(variance);
    }

    /** Returns the sample variance, or NaN for fewer than two values. */
    public double sampleVariance() {
        return count < 2 ? Double.NaN : variance * count / (count - 1);
    }

    static Statistics of(double[] moments) {
        return new Statistics(
                (long) moments[Moments.COUNT_AT],
                moments[Moments.SUM_AT],
                moments[Moments.MEAN_AT],
                moments[Moments.SQUARES_AT] / moments[Moments.COUNT_AT],
                moments[Moments.MIN_AT],
                moments[Moments.MAX_AT]);
    }
}
