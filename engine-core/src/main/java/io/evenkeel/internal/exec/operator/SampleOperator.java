package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.record.Records;

/**
 * Selects the rows whose random number is in a range: two operators with the same seed and disjoint ranges share no
 * row.
 *
 * @param from the inclusive lower bound, 0 or more
 * @param to the exclusive upper bound, 1 or less
 */
public record SampleOperator<T>(String name, double from, double to, long seed, RowOffsets offsets)
        implements RandomOperator<T, T> {

    @Override
    public boolean selectsRows() {
        return true;
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public RandomOperator<T, T> withUnassignedOffsets() {
        return new SampleOperator<>(name, from, to, seed, new RowOffsets());
    }

    @Override
    public Records<T> open(Records<T> input, RowRandom draws) {
        SerializablePredicate<T> isDrawn = row -> {
            double number = draws.next(seed);
            return number >= from && number < to;
        };
        return FilterOperator.filtered(input, isDrawn);
    }
}
