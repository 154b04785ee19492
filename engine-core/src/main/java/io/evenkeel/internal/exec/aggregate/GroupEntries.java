package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.exec.aggregate.ObjectAggregationMap.Entry;
import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** Entries that are made when they are asked for, in the order of these groups. */
final class GroupEntries<K, C> extends AbstractList<Entry<K, C>> implements RandomAccess {

    private final int[] order;
    private final IntFunction<Entry<K, C>> entry;

    GroupEntries(int[] order, IntFunction<Entry<K, C>> entry) {
        this.order = order;
        this.entry = entry;
    }

    @Override
    public Entry<K, C> get(int index) {
        return entry.apply(order[index]);
    }

    @Override
    public int size() {
        return order.length;
    }
}
