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
        moments.begin(states.values, at(group), number.applyAsDouble(value));
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void add(int group, @Nullable V value) throws Exception {
        moments.add(states.values, at(group), number.applyAsDouble(value));
    }

    @Override
    void merge(int group, double @Nullable [] more) {
        moments.merge(states.values, at(group), Objects.requireNonNull(more));
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        double[] numbers = rows.doubles(input);
        double[] all = states.values;
        if (moments == Moments.SUM && all.length == states.width()) {
            all[offset] = sum(all[offset], numbers, rows.size());
        } else if (moments == Moments.SUM) {
            sum(all, groups, numbers, rows.size());
        } else if (moments == Moments.COUNTED_SUM) {
            addToCountedSums(all, groups, numbers, rows.size());
        } else if (moments == Moments.MEAN) {
            addToMeans(all, groups, numbers, rows.size());
        } else {
            addToAll(all, groups, numbers, rows.size());
        }
        return input + 1;
    }

    @Override
    boolean deferTo(LateSums sums, int[] groups, RowValues rows, int input) {
        LateValues late = rows.late(input);
        if (late != null) {
            sums.include(new SumLoops.Sum(late, moments, offset), states);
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

    private void sum(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            all[at(id(groups[row]))] += numbers[row];
        }
    }

    private void addToCountedSums(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            Moments.addToCountedSum(all, at(id(groups[row])), numbers[row]);
        }
    }

    private void addToMeans(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            Moments.addToMean(all, at(id(groups[row])), numbers[row]);
        }
    }

    private void addToAll(double[] all, int[] groups, double[] numbers, int rows) {
        for (int row = 0; row < rows; row++) {
            if (groups[row] < 0) {
                Moments.ALL.begin(all, at(~groups[row]), numbers[row]);
            } else {
                Moments.addToAll(all, at(groups[row]), numbers[row]);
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
        double[] all = states.values;
        for (int row = 0; row < rows.size(); row++) {
            all[at(id(groups[row]))] += Double.longBitsToDouble(sums[row]);
        }
    }
}
