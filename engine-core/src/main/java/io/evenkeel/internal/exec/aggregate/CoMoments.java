package io.evenkeel.internal.exec.aggregate;

/**
 * How two numbers of each value go together, after one pass over them: kept and merged as {@link Moments} are. Stateless: the
 * array is the caller's.
 *
 * <pre>
 * how many | both means | sums of squared distances from them | sum of the products of the distances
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

    /** Adds the numbers of a value, also the first ones, to zeros. */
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

    /** Adds those of other values. */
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

    /** Pearson's correlation; NaN where one of the numbers is always the same. */
    public static double correlation(double[] moments) {
        return moments[PRODUCTS] / Math.sqrt(moments[X_SQUARES] * moments[Y_SQUARES]);
    }
}
