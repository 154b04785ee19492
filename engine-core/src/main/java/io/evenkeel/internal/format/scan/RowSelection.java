package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Finds the rows of a {@link ScanBatch} that pass their reader's predicate, which may change within it. Confined to one thread. */
final class RowSelection {

    private final Vector[] columns;
    private final Vector marks = new Vector();
    private final int[] positions = new int[Batch.MAX_ROWS];

    /** The rows that the reader has tested itself. */
    private final BitSet exempt = new BitSet();

    /** Applies to the rows from {@link #tested} on; null if all pass. */
    private @Nullable BatchPredicate predicate;

    private int tested;
    private int passed;

    RowSelection(Vector[] columns) {
        this.columns = columns;
    }

    /** Sets the predicate for the rows after the first {@code size}. */
    @SuppressWarnings("ReferenceEquality") // a reader passes the same instance for all rows of a file
    void use(@Nullable BatchPredicate next, int size) {
        if (next != predicate) {
            select(size);
            predicate = next;
        }
    }

    void exempt(int position) {
        exempt.set(position);
    }

    /** Returns how many of the first rows pass. */
    int select(int size) {
        if (tested < size) {
            long[] passes = marks.open(size);
            (predicate == null ? BatchPredicate.constant(true) : predicate).mark(columns, size, passes);
            for (int row = exempt.nextSetBit(tested); row >= 0; row = exempt.nextSetBit(row + 1)) {
                passes[row] = 1;
            }
            for (; tested < size; tested++) {
                positions[passed] = tested;
                passed += (int) passes[tested];
            }
        }
        return passed;
    }

    /** Returns the positions of the rows that {@link #select} has counted. */
    int[] positions() {
        return positions;
    }

    /** Starts the next batch, with the same predicate. */
    void clear() {
        exempt.clear();
        tested = 0;
        passed = 0;
    }
}
