package io.evenkeel.dataset;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.exec.result.ResultBudget;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.Sink;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The heap of one task of {@code takeOrdered}, {@code top}, {@code min} or {@code max}. Confined to the task's thread. */
final class SmallestRows<T> implements Sink<T> {

    private static final int MIN_ROW_BYTES = 64;

    /** States that rows are ordered by the value of a pure function. */
    record Key<T, C>(SerializableFunction<? super T, ? extends C> field, SerializableComparator<C> order)
            implements Serializable {}

    /** Rows may be null, which the queue rejects. */
    private record Entry<T>(T row) {}

    private final int count;
    private final SerializableComparator<? super T> order;
    private final ResultBudget budget;
    private final PriorityQueue<Entry<T>> heap;

    /** The key of the largest row of a full heap, if it is known. */
    private @Nullable Entry<Object> bound;

    SmallestRows(int count, SerializableComparator<? super T> order, ResultBudget budget) {
        this.count = count;
        this.order = order;
        this.budget = budget;
        this.heap = new PriorityQueue<>((left, right) -> order.compare(right.row(), left.row()));
    }

    @Override
    public boolean accept(T row) {
        if (heap.size() < count) {
            budget.allocate(MIN_ROW_BYTES + Math.max(0, ObjectSizes.flat(row)));
            heap.add(new Entry<>(ValueCopier.retained(row)));
        } else if (count > 0 && order.compare(row, heap.element().row()) < 0) {
            heap.remove();
            heap.add(new Entry<>(ValueCopier.retained(row)));
            bound = null;
        }
        return true;
    }

    /** Returns a sink that lets a scan decode only the key of a row that cannot enter the heap. */
    @SuppressWarnings("unchecked") // the scan passes the function's own results back
    Sink<Object> filteredBy(Key<T, ?> key) {
        Key<Object, Object> untyped = (Key<Object, Object>) key;
        SerializableFunction<Object, Object> field = (SerializableFunction<Object, Object>) untyped.field();
        return RowWiseSink.ignoring(this, new DynamicFilter(field, candidate -> mayEnter(candidate, untyped)));
    }

    private boolean mayEnter(Object candidate, Key<Object, Object> key) {
        if (heap.size() < count || count == 0) {
            return true;
        }
        try {
            bound = bound != null
                    ? bound
                    : new Entry<>(key.field().apply(heap.element().row()));
        } catch (Exception e) {
            return true; // comparing the row fails again, and reports it
        }
        return key.order().compare(candidate, bound.row()) < 0;
    }

    List<T> sorted() {
        List<T> rows = new ArrayList<>();
        heap.forEach(entry -> rows.add(entry.row()));
        rows.sort(order);
        return rows;
    }
}
