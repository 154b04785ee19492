package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Vector;
import org.jspecify.annotations.Nullable;

/** Computes new columns for some rows of a batch. */
@FunctionalInterface
interface ColumnFunction {
    /**
     * Returns the new columns, which are filled at the given positions and valid until the next call.
     *
     * @param rows the number of positions in the vectors
     * @return null if they have to be computed in another way
     */
    Vector @Nullable [] compute(Vector[] columns, int rows, int[] positions, int count);
}
