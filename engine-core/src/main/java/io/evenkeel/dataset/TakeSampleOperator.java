package io.evenkeel.dataset;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.operator.DrawingOperator;
import io.evenkeel.internal.operator.RowDraws;
import io.evenkeel.internal.operator.RowPlaces;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * So many rows of a partition, with the times at which they turn up. Each row does at moments of its own, at random but all at
 * the same rate, so that the first ones of all partitions together are a sample: with replacement where a row may turn up
 * again and again, and without where only its first time counts.
 *
 * @param rows how many are wanted of the whole dataset, and so at most of each partition
 */
record TakeSampleOperator<T>(boolean withReplacement, int rows, long seed, RowPlaces places)
        implements DrawingOperator<T, Pair<Double, T>> {

    @Override
    public String name() {
        return "takeSample";
    }

    @Override
    public Records<Pair<Double, T>> open(Records<T> input, RowDraws draws) throws Exception {
        PriorityQueue<Pair<Double, T>> first =
                new PriorityQueue<>(Comparator.comparing(Pair<Double, T>::key).reversed());
        input.forEachRemaining(row -> {
            double number = draws.next(seed);
            double time = interval(number);
            SplittableRandom later = null;
            while (first.size() < rows || (rows > 0 && time < first.element().key())) {
                if (first.size() == rows) {
                    first.remove();
                }
                first.add(new Pair<>(time, lasting(row)));
                if (!withReplacement) {
                    break;
                }
                later = later == null ? RowDraws.stream(seed, Double.doubleToRawLongBits(number)) : later;
                time += interval(later.nextDouble());
            }
            return true;
        });
        return new IteratorRecords<>(first.iterator(), input::close);
    }

    /** How long a row is away, on average 1. */
    private static double interval(double number) {
        return -Math.log1p(-number);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a copy is of the row's type, as users see it; rows may be null
    private static <T> T lasting(T row) {
        return (T) ValueCopier.copy(Detachable.detach(row));
    }
}
