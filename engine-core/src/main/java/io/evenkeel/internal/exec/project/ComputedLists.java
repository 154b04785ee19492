package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The child vectors of the lists that a function has collected for one batch. Confined to the task's thread.
 */
final class ComputedLists implements ListElements {
    private final RecordLoops records;

    /** Whether the lists are those of {@code Collectors.toList}, and not of {@code Stream.toList}. */
    private final boolean isMutable;

    private @Nullable ColumnRows rows;

    /** @param records creates the elements */
    ComputedLists(RecordLoops records, boolean isMutable) {
        this.records = records;
        this.isMutable = isMutable;
    }

    /** Sets the vectors, before any list is read. */
    void complete(Vector[] columns, int size) {
        rows = new ColumnRows(records, columns, size, null);
    }

    RecordLoops records() {
        return records;
    }

    boolean isMutable() {
        return isMutable;
    }

    /** Returns whether other lists are of the same kind, and their elements have the same form. */
    boolean isLike(ComputedLists others) {
        return others.isMutable == isMutable && others.records.form().equals(records.form());
    }

    @Override
    public ColumnRows rows() {
        return Objects.requireNonNull(rows);
    }

    @Override
    public @Nullable Object element(int position) {
        return records.row(rows().columns(), position);
    }

    @Override
    public List<@Nullable Object> list(int from, int to) {
        @Nullable Object[] values = elements(from, to);
        return isMutable
                ? new ArrayList<>(Arrays.asList(values))
                : Arrays.stream(values).toList();
    }
}
