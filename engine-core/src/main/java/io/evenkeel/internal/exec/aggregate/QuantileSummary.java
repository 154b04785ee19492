package io.evenkeel.internal.exec.aggregate;

import java.util.Arrays;
import java.util.function.DoublePredicate;

/**
 * A sketch for approximate quantiles (Manku, Rajagopalan and Lindsay, 1998). It holds full buffers of {@value #SIZE}
 * numbers, at most one per level; a number at level i represents 2^i numbers. Two buffers of a level are merged, and
 * every second number is promoted, alternating between the odd and the even ones. Stateless: the caller owns the
 * arrays.
 *
 * <pre>
 * summary[0]:      numbers in the buffer | promoted buffers | minimum | maximum | the buffer
 * summary[1 + i]:  the buffer of level i, sorted, or empty; the array ends with the highest level so far
 * </pre>
 */
public final class QuantileSummary {

    /** The combiner of summaries. */
    public static final Combiner<Double, double[][]> COMBINER =
            new ObjectCombiner<>(value -> add(empty(), value), QuantileSummary::add, QuantileSummary::merge);

    private static final int SIZE = 1024;

    private static final int FILLED = 0;
    private static final int CARRIES = 1;
    private static final int MIN = 2;
    private static final int MAX = 3;
    private static final int HEAD = 4;
    private static final int FIRST_CAPACITY = 8;

    private QuantileSummary() {}

    public static double[][] empty() {
        double[][] summary = {new double[HEAD + FIRST_CAPACITY]};
        summary[0][MIN] = Double.NaN;
        summary[0][MAX] = Double.NEGATIVE_INFINITY;
        return summary;
    }

    public static double[][] add(double[][] summary, double number) {
        double[] head = summary[0];
        int filled = (int) head[FILLED];
        if (HEAD + filled == head.length) {
            head = Arrays.copyOf(head, Math.min(HEAD + SIZE, HEAD + 2 * filled));
            summary[0] = head;
        }
        head[HEAD + filled] = number;
        head[FILLED] = filled + 1;
        head[MIN] = smaller(head[MIN], number);
        head[MAX] = Math.max(head[MAX], number);
        if (filled + 1 == SIZE) {
            double[] full = Arrays.copyOfRange(head, HEAD, HEAD + SIZE);
            Arrays.sort(full);
            head[FILLED] = 0;
            return carry(summary, full, 0);
        }
        return summary;
    }

    /** NaN is the largest number, as in the sorted buffers. */
    private static double smaller(double one, double other) {
        return Double.compare(one, other) <= 0 ? one : other;
    }

    private static double[][] carry(double[][] summary, double[] full, int level) {
        double[] rising = full;
        int at = level;
        while (1 + at < summary.length && summary[1 + at].length > 0) {
            rising = half(rising, summary[1 + at], (int) summary[0][CARRIES] & 1);
            summary[0][CARRIES]++;
            summary[1 + at] = new double[0];
            at++;
        }
        double[][] higher = Arrays.copyOf(summary, Math.max(summary.length, 2 + at));
        for (int i = summary.length; i < higher.length; i++) {
            higher[i] = new double[0];
        }
        higher[1 + at] = rising;
        return higher;
    }

    /** Returns every second number of the merge of two sorted buffers. */
    private static double[] half(double[] first, double[] second, int offset) {
        double[] both = Arrays.copyOf(first, 2 * SIZE);
        System.arraycopy(second, 0, both, SIZE, SIZE);
        Arrays.sort(both);
        double[] half = new double[SIZE];
        for (int i = 0; i < SIZE; i++) {
            half[i] = both[2 * i + offset];
        }
        return half;
    }

    public static double[][] merge(double[][] first, double[][] more) {
        double[][] summary = first;
        for (int level = 0; 1 + level < more.length; level++) {
            if (more[1 + level].length > 0) {
                summary = carry(summary, more[1 + level].clone(), level);
            }
        }
        for (int i = 0; i < (int) more[0][FILLED]; i++) {
            summary = add(summary, more[0][HEAD + i]);
        }
        summary[0][MIN] = smaller(summary[0][MIN], more[0][MIN]);
        summary[0][MAX] = Math.max(summary[0][MAX], more[0][MAX]);
        return summary;
    }

    public static double[] quantiles(double[][] summary, double[] shares) {
        double[][] buffers = summary.clone();
        buffers[0] = Arrays.copyOfRange(summary[0], HEAD, HEAD + (int) summary[0][FILLED]);
        Arrays.sort(buffers[0]);
        long total = 0;
        for (int i = 0; i < buffers.length; i++) {
            total += buffers[i].length * weight(i);
        }
        double[] found = new double[shares.length];
        for (int i = 0; i < shares.length; i++) {
            found[i] = at(summary, buffers, total, shares[i]);
        }
        return found;
    }

    /** Returns the number at the nearest rank. The minimum and the maximum are exact. */
    private static double at(double[][] summary, double[][] buffers, long total, double share) {
        if (share == 0) {
            return summary[0][MIN];
        }
        if (share == 1) {
            return summary[0][MAX];
        }
        long rank = Math.max(1, (long) Math.ceil(share * total));
        if ((double) (rank - 1) / total >= share) {
            rank--; // the product was rounded up, as 0.07 * 100 is
        }
        return buffers.length == 1 ? buffers[0][(int) rank - 1] : atRank(buffers, rank);
    }

    /** Returns the smallest number that has at least this rank, by a binary search in each sorted buffer. */
    private static double atRank(double[][] buffers, long rank) {
        double number = Double.NaN;
        for (double[] buffer : buffers) {
            int index = firstIndex(buffer, candidate -> rankOf(buffers, candidate) >= rank);
            number = index < buffer.length ? smaller(number, buffer[index]) : number;
        }
        return number;
    }

    /** Returns how many of the represented numbers are not above this one. */
    private static long rankOf(double[][] buffers, double number) {
        long rank = 0;
        for (int i = 0; i < buffers.length; i++) {
            rank += weight(i) * firstIndex(buffers[i], other -> Double.compare(other, number) > 0);
        }
        return rank;
    }

    /** Returns the index from which a condition holds for all sorted numbers. */
    private static int firstIndex(double[] sorted, DoublePredicate condition) {
        int low = 0;
        for (int high = sorted.length; low < high; ) {
            int middle = (low + high) >>> 1;
            if (condition.test(sorted[middle])) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns how many numbers an element of {@code summary[index]} represents. */
    private static long weight(int index) {
        return 1L << Math.max(0, index - 1);
    }
}
