package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.ValueList;
import io.evenkeel.internal.exec.project.FieldEvaluator;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.exec.sort.InferredOrder;
import io.evenkeel.internal.sort.ObjectSort;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.sort.TieBreaker;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sorts the values of one key after another. Peers keep their order, unless a window orders them by content. Confined to the task's thread. */
final class RowSorter {
    private final ReduceInputs inputs;
    private final RowOrder order;
    private final RowDecoder decoder;
    private final ObjectSort byKey;

    private final FieldEvaluator keys;
    private final @Nullable ContentOrder content;
    private final TieBreaker ties = new TieBreaker();

    RowSorter(ReduceInputs inputs, WindowSpec window) {
        this(inputs, 0, window.order(), ContentOrder.ofPeers(window, inputs));
    }

    RowSorter(ReduceInputs inputs, int input, RowOrder order) {
        this(inputs, input, order, null);
    }

    private RowSorter(ReduceInputs inputs, int input, RowOrder order, @Nullable ContentOrder content) {
        this.content = content;
        this.inputs = inputs;
        this.order = order;
        this.decoder = new RowDecoder(inputs.pairType(input).parts().get(1));
        this.byKey = new ObjectSort(Objects.requireNonNullElse(order.comparator(), order::compare));
        this.keys = new FieldEvaluator(decoder.rowType(), order.key(), inputs.codecs());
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
            while (!trySort(values, list)) {
                inputs.context().checkCancelled();
            }
            return new SortedRows.Spillable(list, decoder, order);
        } catch (Throwable e) {
            Closing.after(e, list);
            throw e;
        }
    }

    /** Returns false as {@link #sortBatches} does. */
    private boolean trySort(ValueList values, BatchList into) throws Exception {
        try (BatchSource byContent = content == null ? null : content.sort(values.batches(), inputs.spills())) {
            BatchSource rows = byContent == null ? values.batches() : byContent;
            Comparator<Object> comparator = order.comparator();
            if (comparator != null) {
                return sortBatches(rows, comparator, into);
            }
            copy(rows, into);
            return true;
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
        int[] sorted = byKey.order(sortKeys);
        ContentOrder peers = content;
        if (peers != null) {
            ties.apply(
                    sorted,
                    new int[] {0, sorted.length},
                    index -> order.compare(sortKeys[sorted[index - 1]], sortKeys[sorted[index]]) == 0,
                    () -> peers.ofGroup(values));
        }
        return new SortedRows.InMemory(rows, sortKeys, sorted);
    }

    /** Returns false, with nothing added, if a later batch has widened the type of the keys. That happens a few times. */
    @SuppressWarnings("ReferenceEquality") // a builder keeps its row type object until it widens
    boolean sortBatches(BatchSource unsorted, Comparator<Object> comparator, BatchList into) throws Exception {
        Batch rows = Objects.requireNonNull(unsorted.next());
        Batch firstKeys = keys.evaluate(rows);
        RowType keyType = firstKeys.rowType();
        try (Sorter sorter = new Sorter(inputs.spills(), InferredOrder.of(keyType, comparator), decoder.rowType())) {
            sorter.add(firstKeys, rows);
            for (rows = unsorted.next(); rows != null; rows = unsorted.next()) {
                Batch moreKeys = keys.evaluate(rows);
                if (moreKeys.rowType() != keyType) {
                    return false;
                }
                sorter.add(moreKeys, rows);
            }
            copy(sorter.sortedValues(), into);
            return true;
        }
    }

    private void copy(BatchSource from, BatchList into) throws IOException {
        for (Batch rows = from.next(); rows != null; rows = from.next()) {
            inputs.context().checkCancelled();
            into.add(rows);
        }
    }
}
