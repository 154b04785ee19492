package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.record.Pair;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A stable sort of keys that are objects, for groups that are too small for a {@link Sorter}. If the first field of a {@link
 * KeyOrder} is a number, a time or a string, the comparator is called only for keys with equal prefixes. Confined to one thread.
 */
public final class ObjectSort {

    private final Comparator<Object> order;
    private long[] pairs = {};
    private long[] work = {};

    public ObjectSort(Comparator<Object> order) {
        this.order = order;
    }

    /** Returns the indexes of the keys in their order. Throws what the comparator throws. */
    @SuppressWarnings("NullAway") // keys may be null
    public int[] order(@Nullable Object[] keys) {
        if (pairs.length < 2 * keys.length) {
            pairs = new long[2 * keys.length];
            work = new long[pairs.length];
        }
        boolean hasPrefixes = order instanceof KeyOrder fields && setPrefixes(keys, fields);
        for (int i = 0; i < keys.length; i++) {
            pairs[2 * i] = hasPrefixes ? pairs[2 * i] : 0;
            pairs[2 * i + 1] = i;
        }
        PointerSort.sort(
                pairs, 0, keys.length, work, (left, right) -> order.compare(keys[(int) left], keys[(int) right]));
        int[] indexes = new int[keys.length];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = (int) pairs[2 * i + 1];
        }
        return indexes;
    }

    /** Returns false if a first field has no prefix, or they have different classes, whose prefixes cannot be compared. */
    private boolean setPrefixes(@Nullable Object[] keys, KeyOrder fields) {
        KeyOrder.Direction direction = fields.fields().get(0);
        boolean isComposite = fields.fields().size() > 1;
        long flip = direction.isDescending() ? Long.MAX_VALUE : Long.MIN_VALUE;
        IntFunction<@Nullable Object> first =
                i -> isComposite ? ((Pair<?, ?>) Objects.requireNonNull(keys[i])).key() : keys[i];
        if (ObjectPrefix.commonClass(keys.length, first) == null) {
            return false;
        }
        long ofNull = direction.nullsFirst() ? 0 : -1;
        for (int i = 0; i < keys.length; i++) {
            Object field = first.apply(i);
            pairs[2 * i] = field == null ? ofNull : ObjectPrefix.of(field) ^ flip;
        }
        return true;
    }
}
