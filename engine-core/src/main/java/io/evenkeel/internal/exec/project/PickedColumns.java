package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;

/** A batch of rows that are picked from other vectors. A column is gathered when it is first read. Confined to the task's thread. */
final class PickedColumns {

    final Vector[] vectors;

    /** The positions of a full batch; must not be modified. */
    final int[] allRows = new int[Batch.MAX_ROWS];

    PickedColumns(int width) {
        this.vectors = Vector.array(width);
        Positions.ascend(0, allRows.length, allRows);
    }

    /** Replaces the columns from {@code first} to {@code end}. The arguments must not change while these are read. */
    void pick(int first, int end, Vector[] source, int[] positions, int count) {
        for (int column = first; column < end; column++) {
            Vector whole = source[column - first];
            vectors[column].defer(into -> into.pick(whole, positions, 0, count));
        }
    }
}
