package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowValues;
import org.jspecify.annotations.Nullable;

/** The rows of a side of a join that is in memory, found by their keys. Thread-safe. */
public interface HeldSide {

    /** No row. */
    int NONE = -1;

    /** The place of the first row with a key; {@link #NONE} if there is none. */
    int find(@Nullable Object key);

    /** The place of the row behind another one that has the same key; {@link #NONE} behind the last. */
    int next(int place);

    /** Does {@link #find} for all rows, side by side. */
    void findAll(RowValues keys, int[] into);

    /** Whether no two rows have the same key. */
    boolean isUnique();
}
