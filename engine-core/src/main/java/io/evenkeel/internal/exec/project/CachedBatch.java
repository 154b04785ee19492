package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.vector.PackedVector;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A batch in the cache. Each reader unpacks the columns that it reads into vectors of its own. Immutable.
 *
 * @param columns null where the rows do not use a column
 */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
public record CachedBatch(RecordLoops loops, @Nullable PackedVector[] columns, int size) {

    /** Reads cached batches. Confined to the task's thread. */
    public static final class Reader {

        private Vector[] vectors = {};

        /** Returns the rows of a batch in lazy vectors, which are valid until the next call. */
        public ColumnRows open(CachedBatch batch) {
            if (vectors.length != batch.columns.length) {
                vectors = new Vector[batch.columns.length];
                Arrays.setAll(vectors, column -> new Vector());
            }
            for (int column = 0; column < vectors.length; column++) {
                PackedVector packed = batch.columns[column];
                if (packed != null) {
                    vectors[column].defer(packed::unpack);
                }
            }
            return new ColumnRows(batch.loops, vectors, batch.size, null);
        }
    }

    /**
     * Returns whether it pays to offer the rows from a position on to a {@link ColumnSink}.
     *
     * @param offered the loops of the last batch that the sink was offered, for which it has code already; null if there was none
     */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    public boolean isColumnar(int position, @Nullable RecordLoops offered) {
        return loops == offered
                || (size - position >= ColumnRows.FEWEST_ROWS && !loops.form().equals(CachedBatches.OPAQUE));
    }
}
