package io.evenkeel.internal.combine;

import io.evenkeel.internal.column.RowValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A few largest values for each group, side by side. */
@SuppressWarnings({"unchecked", "NullAway"}) // only values are put here, which may be null
final class TopColumn<V> extends CombinedColumn<V, List<V>> {
    private final int count;
    private final Comparator<? super V> order;
    private final ObjectSlots kept = new ObjectSlots();
    private byte[] sizes = {};

    TopColumn(int count, Comparator<? super V> order) {
        this.count = count;
        this.order = order;
    }

    @Override
    void create(int group, @Nullable V value) {
        add(group, value);
    }

    @Override
    void add(int group, @Nullable V value) {
        int first = group * count;
        if (sizes[group] < count) {
            insert(first, first + sizes[group]++, value);
        } else if (order.compare((V) kept.get(first + count - 1), value) < 0) {
            insert(first, first + count - 1, value);
        }
    }

    private void insert(int first, int free, V value) {
        int at = free;
        for (; at > first && order.compare((V) kept.get(at - 1), value) < 0; at--) {
            kept.set(at, kept.get(at - 1));
        }
        kept.set(at, value);
    }

    @Override
    void put(int group, @Nullable List<V> values) {
        merge(group, values);
    }

    @Override
    void merge(int group, @Nullable List<V> values) {
        for (V value : values) {
            add(group, value);
        }
    }

    @Override
    List<V> get(int group) {
        List<V> values = new ArrayList<>(count);
        for (int i = 0; i < sizes[group]; i++) {
            values.add((V) kept.get(group * count + i));
        }
        return values;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) {
        kept.fetch(groups, rows.size(), count);
        for (int row = 0; row < rows.size(); row++) {
            rows.combining(row);
            add(place(groups[row]), (V) rows.value(input, row));
        }
        return input + 1;
    }

    @Override
    void resize(int groups) {
        sizes = Arrays.copyOf(sizes, groups);
        kept.resize(Math.multiplyExact(groups, count));
    }

    @Override
    long groupBytes() {
        return 1 + (long) Long.BYTES * count;
    }

    @Override
    boolean mayGrow() {
        return kept.hasObjects();
    }

    @Override
    long grownBytes() {
        return kept.wordBytes();
    }
}
