package io.evenkeel.internal.flat;

/** Tells from the first rows whether values are going to come again. Stateless. */
public final class Repeats {

    private Repeats() {}

    /**
     * Whether as many came again as would by chance if there were no more than so many values: of n rows that are drawn from k
     * values, k (1 - e<sup>-n/k</sup>) differ.
     */
    public static boolean areOfAtMost(double values, long rows, long different) {
        return different <= -values * Math.expm1(-rows / values);
    }
}
