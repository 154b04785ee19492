package io.evenkeel.internal.exec.window;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The order of the rows within a key. Immutable.
 *
 * @param key a pure function that returns the sort key of a row
 * @param comparator compares sort keys; null if the rows have no order, so that all are peers
 */
public record RowOrder(
        SerializableFunction<Object, Object> key, @Nullable Comparator<Object> comparator) implements Serializable {
    public static final RowOrder NONE = new RowOrder(SameValue.function(), null);

    @SuppressWarnings("NullAway") // rows may be null
    @Nullable
    Object keyOf(@Nullable Object row) throws Exception {
        return comparator == null ? null : key.apply(row);
    }

    /** Returns the function from a row to the first field of its sort key. */
    SerializableFunction<Object, Object> firstField() {
        SerializableFunction<Object, Object> sortKey = key;
        boolean isComposite =
                comparator instanceof KeyOrder order && order.fields().size() > 1;
        return isComposite ? row -> ((Pair<?, ?>) sortKey.apply(row)).key() : key;
    }

    int compare(@Nullable Object leftKey, @Nullable Object rightKey) {
        return comparator == null ? 0 : comparator.compare(leftKey, rightKey);
    }

    /** Returns whether it is an order by fields of which the first descends. */
    boolean isDescending() {
        return comparator instanceof KeyOrder order && order.fields().get(0).isDescending();
    }
}
