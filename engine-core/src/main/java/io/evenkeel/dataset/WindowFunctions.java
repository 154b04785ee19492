package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.window.StateKind;
import io.evenkeel.internal.exec.window.WindowCall;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.Purity;
import org.jspecify.annotations.Nullable;

/**
 * The window functions of SQL, meant for static import. Rows that are equal in the window's order are <em>peers</em>.
 * Stateless.
 */
public final class WindowFunctions {
    private WindowFunctions() {}

    /** Numbers the rows of a partition from 1. */
    public static WindowFunction<Object, Long> rowNumber() {
        return new WindowFunction<>(WindowCall.Ranking.ROW_NUMBER);
    }

    /** Returns the row number of a row's first peer: 1, 1, 3. */
    public static WindowFunction<Object, Long> rank() {
        return new WindowFunction<>(WindowCall.Ranking.RANK);
    }

    /** Numbers the groups of peers without gaps: 1, 1, 2. */
    public static WindowFunction<Object, Long> denseRank() {
        return new WindowFunction<>(WindowCall.Ranking.DENSE_RANK);
    }

    /** Returns {@code (rank - 1) / (rows - 1)}, or 0 in a partition of one row. */
    public static WindowFunction<Object, Double> percentRank() {
        return new WindowFunction<>(WindowCall.Ranking.PERCENT_RANK);
    }

    /** Returns the fraction of the partition's rows that precede a row or are its peers. */
    public static WindowFunction<Object, Double> cumeDist() {
        return new WindowFunction<>(WindowCall.Ranking.CUME_DIST);
    }

    /** Divides a partition into buckets, numbered from 1. The first buckets may have one row more than the others. */
    public static WindowFunction<Object, Long> ntile(int buckets) {
        if (buckets < 1) {
            throw new IllegalArgumentException("ntile needs at least one bucket, not " + buckets);
        }
        return new WindowFunction<>(new WindowCall.Ntile(buckets));
    }

    /** Returns a field of the previous row, or null for the first row. */
    public static <T, R> WindowFunction<T, R> lag(SerializableFunction<? super T, ? extends R> field) {
        return lag(field, 1, null);
    }

    /** Returns a field of the row {@code offset} positions earlier, or null if there is no such row. */
    public static <T, R> WindowFunction<T, R> lag(SerializableFunction<? super T, ? extends R> field, int offset) {
        return lag(field, offset, null);
    }

    /** Returns a field of the row {@code offset} positions earlier, or a serializable default if there is none. */
    public static <T, R> WindowFunction<T, R> lag(
            SerializableFunction<? super T, ? extends R> field, int offset, @Nullable R defaultValue) {
        return new WindowFunction<>(new WindowCall.Shift(Projections.untyped(field), -(long) offset, defaultValue));
    }

    /** Returns a field of the next row, or null for the last row. */
    public static <T, R> WindowFunction<T, R> lead(SerializableFunction<? super T, ? extends R> field) {
        return lead(field, 1, null);
    }

    /** Returns a field of the row {@code offset} positions later, or null if there is no such row. */
    public static <T, R> WindowFunction<T, R> lead(SerializableFunction<? super T, ? extends R> field, int offset) {
        return lead(field, offset, null);
    }

    /** Returns a field of the row {@code offset} positions later, or a serializable default if there is none. */
    public static <T, R> WindowFunction<T, R> lead(
            SerializableFunction<? super T, ? extends R> field, int offset, @Nullable R defaultValue) {
        return new WindowFunction<>(new WindowCall.Shift(Projections.untyped(field), offset, defaultValue));
    }

    /**
     * Aggregates the rows from the start of the partition to the current row and its peers. This is the default frame of
     * SQL. {@code over(aggregator, rowsBetween(UNBOUNDED_PRECEDING, CURRENT_ROW))} leaves out the later peers.
     */
    public static <T, R> WindowFunction<T, R> running(Aggregator<T, R> aggregator) {
        return over(aggregator, Frame.rangeBetween(Frame.UNBOUNDED_PRECEDING, Frame.CURRENT_ROW));
    }

    /** Aggregates all rows of the partition. */
    public static <T, R> WindowFunction<T, R> overPartition(Aggregator<T, R> aggregator) {
        return over(aggregator, Frame.rowsBetween(Frame.UNBOUNDED_PRECEDING, Frame.UNBOUNDED_FOLLOWING));
    }

    /**
     * Aggregates the rows of a frame, in their order. For an empty frame a count is 0, and other results are null.
     * Example: {@code over(average(Sale::amount), rowsBetween(-6, 0))}.
     */
    @SuppressWarnings("NullAway") // the result of an empty frame may be null
    public static <T, R> WindowFunction<T, R> over(Aggregator<T, R> aggregator, Frame frame) {
        return new WindowFunction<>(new WindowCall.Aggregation(
                aggregator.input(),
                aggregator.combiner(),
                aggregator.finish(),
                StateKind.of(aggregator.combiner()),
                aggregator.combiner().isDeferrable() || Purity.isPureCombiner(aggregator.combiner()),
                Purity.isPure(aggregator.finish()),
                aggregator::empty,
                frame.start,
                frame.end));
    }
}
