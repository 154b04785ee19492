package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import org.jspecify.annotations.Nullable;

/** One task's access to what a {@link StreamingProbe} probes: a broadcast table or a Bloom filter. Confined to the task's thread. */
interface Lookup {

    /** Returns the group of a key of any class, or {@code GroupByHash.NONE}. */
    int find(@Nullable Object key);

    /** Returns the row type in which keys like this one should be passed as a batch. */
    RowType keyType(@Nullable Object sample);

    /** Stores the group of each key, or {@code GroupByHash.NONE}. */
    void find(Batch keys, int[] groups);

    /** Returns the build rows, which a semi or anti join does not read. */
    default Rows rows() {
        return new Rows(new int[0], new Vector[0], new RowForm.Unread());
    }

    /**
     * Build rows that all tasks share and only read.
     *
     * @param starts as {@link JoinTable#starts}
     * @param form creates a value from the columns
     */
    @SuppressWarnings("ArrayRecordComponent") // never modified
    record Rows(int[] starts, Vector[] columns, RowForm form) {}
}
