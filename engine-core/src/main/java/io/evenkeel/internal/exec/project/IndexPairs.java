package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Vector;
import java.util.Optional;

/**
 * Pairs each row with the indexes of its possible results, for a function that returns a short list without going
 * through one. The function is evaluated once for each index, like the projections of Spark's {@code Expand}. Confined
 * to the task's thread.
 */
final class IndexPairs extends ElementPairs {
    private static final int MAX_RESULTS = 4;

    /** A power of two. */
    private final int results;

    /** Expects at most one result. Its alternatives allow more. */
    IndexPairs() {
        this(1);
    }

    private IndexPairs(int results) {
        this.results = results;
    }

    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        return true;
    }

    @Override
    public int pair(int[] positions, int from, int to) {
        int shift = Integer.numberOfTrailingZeros(results);
        int rows = Math.min(to - from, parents.length >> shift);
        size = rows << shift;
        for (int pair = 0; pair < size; pair++) {
            parents[pair] = positions[from + (pair >> shift)];
        }
        return from + rows;
    }

    @Override
    public Optional<ElementPairs> alternative() {
        return results < MAX_RESULTS ? Optional.of(new IndexPairs(2 * results)) : Optional.empty();
    }

    /** Returns whether each row has one pair. */
    boolean areSingle() {
        return results == 1;
    }

    @Override
    Traversed traversed() {
        return new Traversed.Nothing(results);
    }

    @Override
    RowForm elementForm() {
        return areSingle() ? new RowForm.Unread() : new RowForm.Column(0, int.class);
    }

    @Override
    void load(int column, Vector into) {
        long[] indexes = into.open(size);
        for (int pair = 0; pair < size; pair++) {
            indexes[pair] = pair & (results - 1);
        }
    }
}
