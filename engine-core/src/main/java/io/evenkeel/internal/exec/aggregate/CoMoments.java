package io.evenkeel.internal.exec.aggregate;

/**
 * The state of a one-pass correlation of two variables, updated and merged like {@link Moments}. Stateless: the caller
 * owns the array.
 *
 * <pre>
 * count | both means | both sums of squared deviations | sum of the products of the deviations
 * </pre>
 */
public final class CoMoments {

    private static final int COUNT = 0;
    private static final int X = 1;
    private static final int Y = 2;
    private static final int X_SQUARES = 3;
    private static final int Y_SQUARES = 4;
    private static final int PRODUCTS = 5;
    static final int WIDTH = 6;

    private CoMoments() {}

    /** Adds a pair of numbers. The state starts as zeros. */
    static void add(double[] moments, int at, double x, double y) {
        double count = ++moments[at + COUNT];
        double fromX = x - moments[at + X];
        double fromY = y - moments[at + Y];
        double meanX = moments[at + X] + fromX / count;
        double meanY = moments[at + Y] + fromY / count;
        moments[at + X] = meanX;
        moments[at + Y] = meanY;
        double leftOfX = x - meanX;
        double leftOfY = y - meanY;
        moments[at + X_SQUARES] += fromX * leftOfX;
        moments[at + Y_SQUARES] += fromY * leftOfY;
        moments[at + PRODUCTS] += fromX * leftOfY;
    }

    /** Merges another state. */
    static void merge(double[] moments, int at, double[] more) {
        double count = moments[at + COUNT] + more[COUNT];
        double share = more[COUNT] / count;
        double weight = moments[at + COUNT] * share;
        double fromX = more[X] - moments[at + X];
        double fromY = more[Y] - moments[at + Y];
        moments[at + COUNT] = count;
        moments[at + X] += fromX * share;
        moments[at + Y] += fromY * share;
        moments[at + X_SQUARES] += more[X_SQUARES] + fromX * fromX * weight;
        moments[at + Y_SQUARES] += more[Y_SQUARES] + fromY * fromY * weight;
        moments[at + PRODUCTS] += more[PRODUCTS] + fromX * fromY * weight;
    }

    /** Returns Pearson's correlation, or NaN if one variable is constant. */
    public static double correlation(double[] moments) {
        double product = moments[X_SQUARES] * moments[Y_SQUARES];
        boolean isInRange = product >= Double.MIN_NORMAL && product <= Double.MAX_VALUE;
        double deviations =
                isInRange ? Math.sqrt(product) : Math.sqrt(moments[X_SQUARES]) * Math.sqrt(moments[Y_SQUARES]);
        return Math.max(-1, Math.min(1, moments[PRODUCTS] / deviations));
    }
}
