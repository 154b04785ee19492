package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import org.jspecify.annotations.Nullable;

/** Picks rows of batches whose type may change, into a batch that it reuses. Dictionaries are shared. Confined to the task's thread. */
public final class BatchPicker {
    private @Nullable Batch picked;

    /** Returns the rows at some positions. */
    public Batch pick(Batch source, int[] positions, int count) {
        Batch into = target(source.rowType());
        into.pick(source, positions, 0, count);
        return into;
    }

    /** Returns the rows at some positions, and null for a negative one. */
    public Batch pickOrNull(Batch source, int[] positions, int count) {
        if (source.rowType().kind() != RowType.Kind.NULLABLE) {
            Batch into = target(RowType.nullable(source.rowType()));
            into.pickPresent(source, positions, count);
            return into;
        }
        Batch into = target(source.rowType());
        for (int column = 0; column < into.columns(); column++) {
            into.column(column).pickPresent(source.column(column), positions, count);
        }
        into.size(count);
        return into;
    }

    private Batch target(RowType type) {
        picked = picked != null && picked.rowType().equals(type) ? picked : new Batch(type);
        return picked;
    }
}
