package io.evenkeel.internal.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A sketch for approximate quantiles (Manku, Rajagopalan and Lindsay, 1998). It holds full buffers of {@value #SIZE}
 * numbers, at most one per level; a number at level i represents 2^i numbers. Two buffers of a level are merged, and
 * every second number is promoted, alternating between the odd and the even ones. Stateless: the caller owns the
 * arrays.
 *
 * <pre>
 * summary[0]:      numbers in the buffer | promoted buffers | minimum | maximum | the buffer
 * summary[1 + i]:  the buffer of level i, sorted, or empty
 * </pre>
 */
public final class QuantileSummary {

    /** The combiner of summaries. */
    public static final Combiner<Double, double[][]> COMBINER =
            new ObjectCombiner<>(value -> add(empty(), value), QuantileSummary::add, QuantileSummary::merge);

    private static final int SIZE = 1024;
    private static final int LEVELS = 50;
    private static final int FILLED = 0;
    private static final int CARRIES = 1;
    private static final int MIN = 2;
    private static final int MAX = 3;
    private static final int HEAD = 4;
    private static final int FIRST_CAPACITY = 8;

    private QuantileSummary() {}

    public static double[][] empty() {
        double[][] summary = new double[1 + LEVELS][0];
        summary[0] = new double[HEAD + FIRST_CAPACITY];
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
            carry(summary, full, 0);
        }
        return summary;
    }

    /** NaN is the largest number, as in the sorted buffers. */
    private static double smaller(double one, double other) {
        return Double.compare(one, other) <= 0 ? one : other;
    }

    private static void carry(double[][] summary, double[] full, int level) {
        double[] rising = full;
        int at = level;
        while (summary[1 + at].length > 0) {
            rising = half(rising, summary[1 + at], (int) summary[0][CARRIES] & 1);
            summary[0][CARRIES]++;
            summary[1 + at] = new double[0];
            at++;
        }
        summary[1 + at] = rising;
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

    public static double[][] merge(double[][] summary, double[][] more) {
        for (int level = 0; level < LEVELS; level++) {
            if (more[1 + level].length > 0) {
                carry(summary, more[1 + level].clone(), level);
            }
        }
        for (int i = 0; i < (int) more[0][FILLED]; i++) {
            add(summary, more[0][HEAD + i]);
        }
        summary[0][MIN] = smaller(summary[0][MIN], more[0][MIN]);
        summary[0][MAX] = Math.max(summary[0][MAX], more[0][MAX]);
        return summary;
    }

    private record Weighted(double number, long weight) {}

    public static double[] quantiles(double[][] summary, double[] shares) {
        List<Weighted> numbers = new ArrayList<>();
        for (int i = 0; i < (int) summary[0][FILLED]; i++) {
            numbers.add(new Weighted(summary[0][HEAD + i], 1));
        }
        for (int level = 0; level < LEVELS; level++) {
            for (double number : summary[1 + level]) {
                numbers.add(new Weighted(number, 1L << level));
            }
        }
        numbers.sort(Comparator.comparingDouble(Weighted::number));
        long total = numbers.stream().mapToLong(Weighted::weight).sum();
        double[] found = new double[shares.length];
        for (int i = 0; i < shares.length; i++) {
            found[i] = at(summary, numbers, total, shares[i]);
        }
        return found;
    }

    /** Returns the number at the nearest rank. The minimum and the maximum are exact. */
    private static double at(double[][] summary, List<Weighted> numbers, long total, double share) {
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
        long below = 0;
        for (Weighted number : numbers) {
            below += number.weight();
            if (below >= rank) {
                return number.number();
            }
        }
        return summary[0][MAX];
    }
}
