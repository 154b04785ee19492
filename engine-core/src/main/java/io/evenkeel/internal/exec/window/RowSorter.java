package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.ValueList;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.sort.ObjectSort;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Positions;
import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Sorts the values of one key after another. Peers keep their order. Confined to the task's thread. */
final class RowSorter {
    private final ReduceInputs inputs;
    private final RowOrder order;
    private final RowDecoder decoder;
    private final ObjectSort byKey;

    /** Its type widens until it accepts all sort keys. */
    private final BatchBuilder keys;

    // The columnar evaluation of sort keys, which is set up for the first large group.
    private @Nullable BatchView view;
    private @Nullable ColumnRows lastColumns;
    private @Nullable RowProjection projection;
    private @Nullable Batch projected;

    RowSorter(ReduceInputs inputs, int input, RowOrder order) {
        this.inputs = inputs;
        this.order = order;
        this.decoder = new RowDecoder(inputs.pairType(input).parts().get(1));
        this.byKey = new ObjectSort(Objects.requireNonNullElse(order.comparator(), order::compare));
        this.keys = BatchBuilder.ofValues(inputs.codecs());
    }

    /** Returns whether user functions can share a row, because none can modify it. */
    boolean areRowsImmutable() {
        return decoder.isImmutable();
    }

    /** Returns a sorted copy, which the caller closes. */
    SortedRows sort(ValueList values) throws Exception {
        if (values.count() <= values.rowsAtATime()) {
            return sortObjects(values);
        }
        BatchList list = new BatchList(inputs.spills(), decoder.rowType());
        try {
            Comparator<Object> comparator = order.comparator();
            if (comparator == null) {
                copy(values.batches(), list);
            } else {
                while (!sortBatches(values.batches(), comparator, list)) {
                    inputs.context().checkCancelled();
                }
            }
            return new SortedRows.Spillable(list, decoder, order);
        } catch (Throwable e) {
            Closing.after(e, list);
            throw e;
        }
    }

    private SortedRows sortObjects(ValueList values) throws Exception {
        @Nullable Object[] rows = new Object[(int) values.count()];
        @Nullable Object[] sortKeys = new Object[rows.length];
        int next = 0;
        for (Object row : values) {
            rows[next] = row;
            sortKeys[next++] = order.keyOf(row);
        }
        return new SortedRows.InMemory(rows, sortKeys, byKey.order(sortKeys));
    }

    /** Returns false, with nothing added, if a later batch has widened the type of the keys. That happens a few times. */
    @SuppressWarnings("ReferenceEquality") // a builder keeps its row type object until it widens
    boolean sortBatches(BatchSource unsorted, Comparator<Object> comparator, BatchList into) throws Exception {
        Batch rows = Objects.requireNonNull(unsorted.next());
        Batch firstKeys = keysOf(rows);
        RowType keyType = firstKeys.rowType();
        SortOrder sortOrder = comparator instanceof KeyOrder fields
                ? SortOrder.byFields(keyType, fields)
                : SortOrder.of(keyType, comparator);
        try (Sorter sorter = new Sorter(inputs.spills(), sortOrder, decoder.rowType())) {
            sorter.add(firstKeys, rows);
            for (rows = unsorted.next(); rows != null; rows = unsorted.next()) {
                Batch moreKeys = keysOf(rows);
                if (moreKeys.rowType() != keyType) {
                    return false;
                }
                sorter.add(moreKeys, rows);
            }
            copy(sorter.sortedValues(), into);
            return true;
        }
    }

    private Batch keysOf(Batch rows) throws Exception {
        Batch copied = keys.hasRowType() && rows.size() >= ColumnRows.FEWEST_ROWS ? project(rows) : null;
        if (copied != null) {
            return copied;
        }
        IntFunction<@Nullable Object> decoded = decoder.of(rows);
        keys.clear();
        for (int row = 0; row < rows.size(); row++) {
            keys.add(order.keyOf(decoded.apply(row)));
        }
        return keys.build();
    }

    /** Returns the sort keys without creating objects, or null if that is not possible. */
    @SuppressWarnings("ReferenceEquality") // as above
    private @Nullable Batch project(Batch rows) {
        view = view == null ? new BatchView(decoder.rowType()) : view;
        ColumnRows columns = view.of(rows);
        if (!columns.isLike(lastColumns)) {
            projection = RowProjection.of(columns, order.key()).orElse(null);
        }
        lastColumns = columns;
        if (projected == null || projected.rowType() != keys.rowType()) {
            projected = new Batch(keys.rowType());
            projected.blank();
        }
        int[] positions = new int[rows.size()];
        Positions.ascend(0, positions.length, positions);
        return projection != null && projection.project(columns, positions, positions.length, projected)
                ? projected
                : null;
    }

    private void copy(BatchSource from, BatchList into) throws IOException {
        for (Batch rows = from.next(); rows != null; rows = from.next()) {
            inputs.context().checkCancelled();
            into.add(rows);
        }
    }
}
