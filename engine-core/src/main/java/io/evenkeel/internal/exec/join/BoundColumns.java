package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.PickedField;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the bounds of one side of a join from its columns, without objects. Confined to the task's thread. */
final class BoundColumns {

    private final PickedField low;

    /** Null for an as-of condition. */
    private final @Nullable PickedField high;

    private final int[] indexes = new int[Batch.MAX_ROWS];
    private final int[] positions = new int[Batch.MAX_ROWS];

    private BoundColumns(PickedField low, @Nullable PickedField high) {
        this.low = low;
        this.high = high;
    }

    /** Returns the computation for rows of a form; empty unless the functions are pure and return integers or times. */
    static Optional<BoundColumns> of(RecordLoops rows, JoinMatch.Bounds bounds, boolean isRange) {
        Optional<PickedField> low = PickedField.of(rows, bounds.low()).filter(BoundColumns::isOfWords);
        return isRange
                ? low.flatMap(first -> PickedField.of(rows, bounds.high())
                        .filter(BoundColumns::isOfWords)
                        .map(high -> new BoundColumns(first, high)))
                : low.map(time -> new BoundColumns(time, null));
    }

    private static boolean isOfWords(PickedField field) {
        return BoundValues.areWords(field.form());
    }

    /**
     * Stores the bounds of the row at each of some positions, under the index of that position. Returns false if a
     * function failed.
     *
     * @param skipsHigh whether a row without a lower bound gets no upper one
     */
    boolean compute(Vector[] columns, int[] all, int count, boolean skipsHigh, BoundValues lows, BoundValues highs) {
        for (int from = 0; from < count; from += Batch.MAX_ROWS) {
            int size = Math.min(Batch.MAX_ROWS, count - from);
            System.arraycopy(all, from, positions, 0, size);
            Positions.ascend(from, size, indexes);
            if (!store(low, columns, size, lows)
                    || (high != null && !store(high, columns, skipsHigh ? retainPresent(lows, size) : size, highs))) {
                return false;
            }
        }
        return true;
    }

    private int retainPresent(BoundValues lows, int size) {
        int kept = 0;
        for (int row = 0; row < size; row++) {
            positions[kept] = positions[row];
            indexes[kept] = indexes[row];
            kept += lows.isPresent(indexes[row]) ? 1 : 0;
        }
        return kept;
    }

    private boolean store(PickedField field, Vector[] columns, int count, BoundValues into) {
        if (count == 0) {
            return true;
        }
        Vector[] results = field.evaluate(columns, positions, count);
        if (results != null) {
            into.store(field.form(), results, indexes, count);
        }
        return results != null;
    }
}
