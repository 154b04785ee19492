package io.evenkeel.dataset;

import java.io.Serializable;
import java.util.Arrays;

/**
 * The bucket bounds of a histogram, in ascending order. NaN sorts last, and both zeros are equal. A bucket includes its
 * lower bound and excludes its upper bound, except that the last includes both. Immutable.
 */
final class HistogramBounds implements Serializable {

    private static final long serialVersionUID = 1;

    private final double[] ends;

    /** The bounds with negative zero normalized, for binary search. */
    private final double[] searched;

    private HistogramBounds(double[] ends) {
        this.ends = ends;
        this.searched = Arrays.stream(ends).map(end -> end + 0.0).toArray();
    }

    /** Returns buckets of equal width between two finite numbers, or a single bucket if they are equal. */
    static HistogramBounds even(double min, double max, int ranges) {
        if (min == max) {
            return new HistogramBounds(new double[] {min, min});
        }
        double span = max - min;
        boolean isFinite = !Double.isInfinite(ranges * span);
        double[] ends = new double[ranges + 1];
        for (int i = 0; i < ranges; i++) {
            double share = (double) i / ranges;
            ends[i] = isFinite ? min + i * span / ranges : min * (1 - share) + max * share;
        }
        ends[ranges] = max;
        return new HistogramBounds(ends);
    }

    static HistogramBounds of(double... ends) {
        return new HistogramBounds(ends.clone());
    }

    /** Returns whether there is at least one bucket and the bounds never decrease. */
    boolean areInOrder() {
        double[] sorted = searched.clone();
        Arrays.sort(sorted);
        return ends.length >= 2 && Arrays.equals(sorted, searched);
    }

    double[] ends() {
        return ends.clone();
    }

    int ranges() {
        return ends.length - 1;
    }

    /** Returns the bucket that contains a number, or -1 if there is none. */
    int rangeOf(double number) {
        int found = Arrays.binarySearch(searched, number + 0.0);
        if (found < 0) {
            int above = -found - 1;
            return above == ends.length ? -1 : above - 1;
        }
        while (found < ranges() && Double.compare(searched[found + 1], searched[found]) == 0) {
            found++;
        }
        return Math.min(found, ranges() - 1);
    }
}
