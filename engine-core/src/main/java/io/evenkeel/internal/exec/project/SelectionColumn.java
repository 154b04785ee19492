package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The column that a {@linkplain io.evenkeel.internal.codegen.RowWork.Step#selecting selection step} reads: 1 for the rows that
 * pass, and 0 for all others. It is reused for each batch. Confined to the task's thread.
 */
final class SelectionColumn {
    private final Vector marks = new Vector();

    /** Starts a batch in which no row passes, and returns the marks by position. */
    long[] clear(ColumnRows rows) {
        long[] words = marks.open(rows.end());
        Arrays.fill(words, 0, rows.end(), 0);
        return words;
    }

    /**
     * Starts a batch in which only the rows at some positions pass.
     *
     * @param condition is 0 at those of the positions that do not pass either, and 1 at the others; null if all pass
     */
    void select(ColumnRows rows, int[] positions, int count, @Nullable Vector condition) {
        long[] words = clear(rows);
        long[] met = condition == null ? null : condition.words(rows.end());
        for (int row = 0; row < count; row++) {
            words[positions[row]] = met == null ? 1 : met[positions[row]];
        }
    }

    /** Returns some columns followed by this one. */
    Vector[] after(Vector[] columns) {
        Vector[] all = Arrays.copyOf(columns, columns.length + 1);
        all[columns.length] = marks;
        return all;
    }
}
