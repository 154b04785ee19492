package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pairs each row of a batch with every element that a {@code flatMap} goes through, or once with none. Confined to the
 * task's thread.
 */
public abstract sealed class ElementPairs permits ListPairs, SplitPairs, IndexPairs {
    /** The position of the row of each of the last pairs. */
    final int[] parents = new int[Batch.MAX_ROWS];

    int size;

    ElementPairs() {}

    /**
     * Chooses the first list that a function reads of rows like these, or else expects it to split a string if it reads
     * one.
     *
     * @param columns those that it reads; null for all
     */
    public static ElementPairs of(ColumnRows rows, SerializableFunction<?, ?> function, @Nullable BitSet columns) {
        Class<?>[] types = rows.records().form().types();
        BitSet read = Objects.requireNonNullElseGet(columns, rows.records().form()::columns);
        List<RowForm.Column> lists = listsOf(rows.records().form())
                .filter(column -> read.get(column.number()))
                .sorted(Comparator.comparingInt(RowForm.Column::number))
                .toList();
        if (!lists.isEmpty()) {
            return new ListPairs(lists);
        }
        return read.stream().anyMatch(column -> types[column] == String.class)
                ? new SplitPairs(rows, function)
                : new IndexPairs();
    }

    private static Stream<RowForm.Column> listsOf(RowForm form) {
        return form instanceof RowForm.Column column && column.type() == List.class
                ? Stream.of(column)
                : form.parts().stream().flatMap(ElementPairs::listsOf);
    }

    /** Returns what to try if the function cannot be evaluated on these pairs. */
    public Optional<ElementPairs> alternative() {
        return Optional.of(new IndexPairs());
    }

    /** Returns false if {@link #open} would, whichever rows of the batch pass its filters. */
    public boolean mayOpen(ColumnRows rows) {
        return true;
    }

    /** Starts on the rows at some positions of a batch. Returns false if the function has to be called for them. */
    public abstract boolean open(ColumnRows rows, int[] positions, int count);

    /** Returns whether it will open no later batch either. */
    public boolean hasGivenUp() {
        return false;
    }

    /** Pairs as many of the rows at {@code positions[from..to)} as it can and as fit into a batch. Returns the index after the last. */
    public abstract int pair(int[] positions, int from, int to);

    abstract Traversed traversed();

    /** Returns the form of the open batch's elements. */
    abstract RowForm elementForm();

    /** Returns a column of the open batch, which is valid for the rows of the last pairs. */
    Vector parentColumn(ColumnRows rows, int column) {
        return rows.columns()[column];
    }

    /** Fills a vector with a column of the elements of the last pairs. */
    abstract void load(int column, Vector into);

    /** Fills a vector with the position of each of the last pairs among those of its row. */
    final void loadPositions(Vector into) {
        long[] positions = into.open(size);
        positions[0] = 0;
        for (int pair = 1; pair < size; pair++) {
            int isFirst = (parents[pair - 1] - parents[pair]) >> (Integer.SIZE - 1); // a mask, as parents ascend
            positions[pair] = (positions[pair - 1] + 1) & ~isFirst;
        }
    }
}
