package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Batch;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@link Moments} per group. */
final class GroupedMoments<V> extends GroupedDoubles<V> {

    private final Moments moments;
    private final SerializableToDoubleFunction<? super V> number;

    GroupedMoments(Moments moments, SerializableToDoubleFunction<? super V> number) {
        super(moments.width());
        this.moments = moments;
        this.number = number;
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void create(int group, @Nullable V value) throws Exception {
        moments.begin(combined, group * width, number.applyAsDouble(value));
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void add(int group, @Nullable V value) throws Exception {
        moments.add(combined, group * width, number.applyAsDouble(value));
    }

    @Override
    void merge(int group, double @Nullable [] more) {
        moments.merge(combined, group * width, Objects.requireNonNull(more));
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        double[] numbers = rows.doubles(input);
        if (combined.length == 1) {
            combined[0] = sum(combined[0], numbers, rows.size());
        } else if (moments == Moments.SUM) {
            sum(combined, groups, numbers, rows.size());
        } else if (moments == Moments.COUNTED_SUM) {
            addToCountedSums(combined, groups, numbers, rows.size());
        } else if (moments == Moments.MEAN) {
            addToMeans(combined, groups, numbers, rows.size());
        } else {
            addToAll(combined, groups, numbers, rows.size());
        }
        return input + 1;
    }

    @Override
    boolean deferTo(LateSums sums, int[] groups, RowValues rows, int input) {
        LateValues late = rows.late(input);
        if (late != null) {
            prefetch(groups, rows.size());
            sums.include(new SumLoops.Sum(late, moments), combined);
        }
        return late != null;
    }

    private static double sum(double first, double[] numbers, int rows) {
        double sum = first;
        for (int row = 0; row < rows; row++) {
            sum += numbers[row];
        }
        return sum;
    }

    private static void sum(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            all[id(groups[row])] += numbers[row];
        }
    }

    private static void addToCountedSums(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            Moments.addToCountedSum(all, 2 * id(groups[row]), numbers[row]);
        }
    }

    private static void addToMeans(double[] all, int[] groups, double[] numbers, int rows) {
        int width = Moments.MEAN.width();
        for (int row = 0; row < rows; row++) {
            Moments.addToMean(all, id(groups[row]) * width, numbers[row]);
        }
    }

    private static void addToAll(double[] all, int[] groups, double[] numbers, int rows) {
        int width = Moments.ALL.width();
        for (int row = 0; row < rows; row++) {
            if (groups[row] < 0) {
                Moments.ALL.begin(all, ~groups[row] * width, numbers[row]);
            } else {
                Moments.addToAll(all, groups[row] * width, numbers[row]);
            }
        }
    }

    @Override
    void mergeAll(int[] groups, Batch rows) {
        if (moments != Moments.SUM) {
            super.mergeAll(groups, rows);
            return;
        }
        long[] sums = rows.column(0).words(rows.size());
        for (int row = 0; row < rows.size(); row++) {
            combined[id(groups[row])] += Double.longBitsToDouble(sums[row]);
        }
    }
}
