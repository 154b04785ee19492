package io.evenkeel.dataset;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.exec.operator.TopHeap;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import java.util.Comparator;
import java.util.SplittableRandom;

/**
 * Selects candidates for a fixed-size sample from one partition. Each row gets random arrival times from a Poisson
 * process, all at the same rate, so the earliest arrivals over all partitions form a sample. With replacement a row may
 * arrive repeatedly; without, only its first arrival counts.
 *
 * @param rows the sample size, which is also the maximum for each partition
 */
record TakeSampleOperator<T>(boolean withReplacement, int rows, long seed, RowOffsets offsets)
        implements RandomOperator<T, Pair<Double, T>> {

    @Override
    public String name() {
        return "takeSample";
    }

    @Override
    public RandomOperator<T, Pair<Double, T>> withUnassignedOffsets() {
        return new TakeSampleOperator<>(withReplacement, rows, seed, new RowOffsets());
    }

    @Override
    public Records<Pair<Double, T>> open(Records<T> input, RowRandom draws) throws Exception {
        TopHeap<Double, Pair<Double, T>> first = new TopHeap<>(rows, Comparator.<Double>naturalOrder());
        input.forEachRemaining(row -> {
            double number = draws.next(seed);
            double time = interval(number);
            SplittableRandom later = null;
            while (first.admits(time)) {
                first.add(time, new Pair<>(time, ValueCopier.retained(row)));
                if (!withReplacement) {
                    break;
                }
                later = later == null ? RowRandom.stream(seed, Double.doubleToRawLongBits(number)) : later;
                time += interval(later.nextDouble());
            }
            return true;
        });
        return new IteratorRecords<>(first.sorted().iterator(), input::close);
    }

    /** Returns an exponentially distributed interval between arrivals, with mean 1. */
    private static double interval(double number) {
        return -Math.log1p(-number);
    }
}
