package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableToDoubleFunction;
import java.util.Arrays;

/**
 * Collects all numbers in a growable array, for the median. A state that {@link MedianSplitter} has finished has only the middle numbers. Immutable.
 *
 * <pre>
 * [0]:  count | the numbers, in any order | unused capacity
 * </pre>
 */
public record AllNumbers<V>(SerializableToDoubleFunction<? super V> number) implements Combiner<V, double[]> {

    private static final int FIRST = 1;
    private static final int FEW = 8;
    private static final int MOST_ROUNDS = 64;

    @Override
    public double[] create(V value) throws Exception {
        return add(new double[FIRST + 1], value);
    }

    @Override
    public double[] add(double[] numbers, V value) throws Exception {
        return with(numbers, number.applyAsDouble(value));
    }

    @Override
    public GroupedAccumulator<V, double[]> accumulator() {
        return new GroupedNumbers<>(this);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public boolean mayBuildObjects() {
        return true;
    }

    @Override
    public String describe() {
        return "all numbers";
    }

    /** Adds a number, and returns the array, which may have been replaced by a larger one. */
    static double[] with(double[] numbers, double number) {
        int end = end(numbers);
        double[] wide = withRoom(numbers, end + 1);
        wide[end] = number;
        wide[0]++;
        return wide;
    }

    @Override
    public double[] merge(double[] numbers, double[] more) {
        int end = end(numbers);
        int count = end(more) - FIRST;
        double[] wide = withRoom(numbers, end + count);
        System.arraycopy(more, FIRST, wide, end, count);
        wide[0] += count;
        return wide;
    }

    static int end(double[] numbers) {
        return FIRST + (int) numbers[0];
    }

    private static double[] withRoom(double[] numbers, int length) {
        return length <= numbers.length ? numbers : Arrays.copyOf(numbers, Math.max(length, 2 * numbers.length));
    }

    /** Returns the middle number, or the mean of the two middle ones. NaN is larger than all other numbers. */
    public static double median(double[] numbers) {
        long[] ordered = new long[end(numbers) - FIRST];
        for (int i = 0; i < ordered.length; i++) {
            ordered[i] = sortable(Double.doubleToLongBits(numbers[FIRST + i]));
        }
        int half = ordered.length / 2;
        select(ordered, half);
        double upper = Double.longBitsToDouble(sortable(ordered[half]));
        if (ordered.length % 2 == 1) {
            return upper;
        }
        long before = ordered[0];
        for (int i = 1; i < half; i++) {
            before = Math.max(before, ordered[i]);
        }
        double lower = Double.longBitsToDouble(sortable(before));
        double gap = upper - lower;
        return Double.isFinite(gap) ? lower + gap / 2 : lower / 2 + upper / 2;
    }

    /** Converts the bits of a double to a long of the same order, and back. */
    private static long sortable(long bits) {
        return bits ^ ((bits >> (Long.SIZE - 1)) >>> 1);
    }

    /** Moves the number of a rank to its index, with no larger one before it (Hoare, 1961). Falls back to sorting. */
    private static void select(long[] numbers, int rank) {
        int from = 0;
        int to = numbers.length;
        for (int round = 0; round < MOST_ROUNDS && to - from > FEW; round++) {
            long pivot = numbers[(from + to) >>> 1];
            int end = moveAhead(numbers, from, to, pivot);
            if (rank < end) {
                to = end;
            } else if (end > from) {
                from = end;
            } else {
                from = moveAhead(numbers, from, to, pivot + 1);
                to = rank < from ? from : to;
            }
        }
        Arrays.sort(numbers, from, to);
    }

    /** Moves the numbers below a bound to the front, and returns the index after them. */
    private static int moveAhead(long[] numbers, int from, int to, long bound) {
        int end = from;
        for (int i = from; i < to; i++) {
            long number = numbers[i];
            numbers[i] = numbers[end];
            numbers[end] = number;
            end += number < bound ? 1 : 0;
        }
        return end;
    }
}
