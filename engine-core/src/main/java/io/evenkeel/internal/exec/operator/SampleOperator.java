package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.record.Records;

/**
 * The rows whose random number lies in a range: two operators with one seed and ranges that do not overlap share no row.
 *
 * @param from the least number, 0 or more
 * @param to the number above the range, 1 or less
 */
public record SampleOperator<T>(String name, double from, double to, long seed, RowOffsets places)
        implements DrawingOperator<T, T> {

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Records<T> open(Records<T> input, RowDraws draws) {
        SerializablePredicate<T> isDrawn = row -> {
            double number = draws.next(seed);
            return number >= from && number < to;
        };
        return FilterOperator.filtered(input, isDrawn);
    }
}
