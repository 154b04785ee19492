package io.evenkeel.perf.workload;

import java.io.Serializable;

/** The sums needed to compute the correlation of two integer columns. Immutable. */
public record Correlation(long count, long x, long y, long xx, long yy, long xy) implements Serializable {

    /** Returns the sums for one pair. */
    public static Correlation of(long x, long y) {
        return new Correlation(1, x, y, x * x, y * y, x * y);
    }

    public Correlation plus(Correlation other) {
        return new Correlation(
                count + other.count, x + other.x, y + other.y, xx + other.xx, yy + other.yy, xy + other.xy);
    }

    /** Returns the squared correlation; NaN if either column is constant. */
    public double squared() {
        double together = (double) (count * xy - x * y);
        return together * together / ((double) (count * xx - x * x) * (double) (count * yy - y * y));
    }
}
