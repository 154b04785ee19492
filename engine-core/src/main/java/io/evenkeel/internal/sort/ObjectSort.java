package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import java.util.Comparator;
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
        boolean hasPrefixes = order instanceof KeyOrder fields && setPrefixes(keys, new KeyPrefixes(fields));
        for (int i = 0; i < keys.length; i++) {
            pairs[2 * i] = hasPrefixes ? pairs[2 * i] ^ Long.MIN_VALUE : 0;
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

    /** Returns false if a key has no prefix. */
    private boolean setPrefixes(@Nullable Object[] keys, KeyPrefixes prefixes) {
        for (int i = 0; i < keys.length; i++) {
            if (!prefixes.store(keys[i], pairs, 2 * i)) {
                return false;
            }
        }
        return true;
    }
}
