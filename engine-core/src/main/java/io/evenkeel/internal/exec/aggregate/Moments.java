package io.evenkeel.internal.exec.aggregate;

import java.util.Arrays;

/**
 * One-pass statistics of numbers, stored in adjacent doubles. Means and squared deviations are updated as by Welford
 * (1962) and merged as by Chan, Golub and LeVeque (1979), so that a large mean does not cost a small variance its
 * precision.
 */
public enum Moments {
    /** The sum. */
    SUM(1),
    /** The sum, and the count of the numbers that are not {@linkplain #isNull null}. */
    COUNTED_SUM(2),
    /** The count and the mean. */
    MEAN(2),
    /** The count, the mean, the sum of squared deviations, the minimum, the maximum and the sum. */
    ALL(6);

    public static final int COUNT_AT = 0;
    public static final int MEAN_AT = 1;
    public static final int SQUARES_AT = 2;
    public static final int MIN_AT = 3;
    public static final int MAX_AT = 4;
    public static final int SUM_AT = 5;

    private final int width;

    Moments(int width) {
        this.width = width;
    }

    /** Returns the number of doubles in a state. */
    int width() {
        return width;
    }

    /** Sets a state to that of one number. */
    void begin(double[] moments, int at, double number) {
        Arrays.fill(moments, at, at + width, number);
        if (this == COUNTED_SUM) {
            moments[at + 1] = isNull(number) ? 0 : 1;
        } else if (this != SUM) {
            moments[at + COUNT_AT] = 1;
        }
        if (this == ALL) {
            moments[at + SQUARES_AT] = 0;
        }
    }

    /** Adds a number. */
    void add(double[] moments, int at, double number) {
        if (this == SUM) {
            moments[at] += number;
        } else if (this == COUNTED_SUM) {
            addToCountedSum(moments, at, number);
        } else if (this == MEAN) {
            addToMean(moments, at, number);
        } else {
            addToAll(moments, at, number);
        }
    }

    /** Returns whether a {@code RowWork.summand}, or a sum of them, stands for null. No sum of other numbers is -0.0. */
    public static boolean isNull(double number) {
        return Double.doubleToRawLongBits(number) == Long.MIN_VALUE;
    }

    static void addToCountedSum(double[] moments, int at, double number) {
        moments[at] += number;
        moments[at + 1] += isNull(number) ? 0 : 1;
    }

    /** Adds a number, also to an initial state of -0.0, and returns its deviation from the previous mean. */
    static double addToMean(double[] moments, int at, double number) {
        double back = moments[at + MEAN_AT] - number;
        double count = ++moments[at + COUNT_AT];
        moments[at + MEAN_AT] = Double.isFinite(back)
                ? moments[at + MEAN_AT] - back / count
                : weighted(moments[at + MEAN_AT], number, 1 / count);
        return -back;
    }

    /** Returns the weighted mean of two numbers whose difference is infinite or undefined. */
    private static double weighted(double one, double other, double shareOfOther) {
        return one * (1 - shareOfOther) + other * shareOfOther;
    }

    static void addToAll(double[] moments, int at, double number) {
        moments[at + SQUARES_AT] += addToMean(moments, at, number) * (number - moments[at + MEAN_AT]);
        moments[at + SUM_AT] += number;
        if (!(number > moments[at + MIN_AT] && number < moments[at + MAX_AT])) {
            addToEnds(moments, at, number);
        }
    }

    private static void addToEnds(double[] moments, int at, double number) {
        moments[at + MIN_AT] = Math.min(moments[at + MIN_AT], number);
        moments[at + MAX_AT] = Math.max(moments[at + MAX_AT], number);
    }

    /** Merges another state. */
    void merge(double[] moments, int at, double[] more) {
        if (this == SUM || this == COUNTED_SUM) {
            for (int i = 0; i < width; i++) {
                moments[at + i] += more[i];
            }
            return;
        }
        double present = moments[at + COUNT_AT];
        double count = present + more[COUNT_AT];
        double delta = more[MEAN_AT] - moments[at + MEAN_AT];
        double step = delta * more[COUNT_AT] / count;
        moments[at + MEAN_AT] = Double.isFinite(step)
                ? moments[at + MEAN_AT] + step
                : weighted(moments[at + MEAN_AT], more[MEAN_AT], more[COUNT_AT] / count);
        moments[at + COUNT_AT] = count;
        if (this == ALL) {
            moments[at + SQUARES_AT] += more[SQUARES_AT] + delta * delta * present * more[COUNT_AT] / count;
            moments[at + MIN_AT] = Math.min(moments[at + MIN_AT], more[MIN_AT]);
            moments[at + MAX_AT] = Math.max(moments[at + MAX_AT], more[MAX_AT]);
            moments[at + SUM_AT] += more[SUM_AT];
        }
    }
}
