package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Vector;
import java.util.Optional;

/** Pairs each row with no element, for a function that returns at most one result. Confined to the task's thread. */
final class SinglePairs extends ElementPairs {
    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        return true;
    }

    @Override
    public int pair(int[] positions, int from, int to) {
        size = to - from;
        System.arraycopy(positions, from, parents, 0, size);
        return to;
    }

    @Override
    public Optional<ElementPairs> alternative() {
        return Optional.empty();
    }

    @Override
    Traversed traversed() {
        return new Traversed.Nothing();
    }

    @Override
    RowForm elementForm() {
        return new RowForm.Unread();
    }

    @Override
    void load(int column, Vector into) {
        throw new IndexOutOfBoundsException("there are no elements, so there is no column " + column);
    }
}
