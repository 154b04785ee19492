package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.sort.Ordering;
import java.util.ArrayList;
import java.util.List;

/**
 * An {@link Ordering} as plans hold it: a function that extracts one key from a row, and the order of those keys.
 * Immutable.
 */
record SortKey(SerializableFunction<Object, Object> function, KeyOrder order) {

    /** Returns the key of the fields of several orderings, the most significant first. */
    static SortKey of(List<Ordering<?>> orderings, PlanNode rows) {
        List<Ordering.SortField<?>> fields = new ArrayList<>();
        orderings.forEach(ordering -> fields.addAll(ordering.fields()));
        return new SortKey(
                tuple(fields.stream()
                        .<SerializableFunction<?, ?>>map(field -> ComparedValues.of(field.function(), rows))
                        .toList()),
                new KeyOrder(fields.stream()
                        .map(field -> new KeyOrder.Direction(field.isDescending(), field.nullsFirst()))
                        .toList()));
    }

    /** Returns the function of {@code Pair(first, Pair(second, third))}, or the only field itself. */
    static SerializableFunction<Object, Object> tuple(List<SerializableFunction<?, ?>> fields) {
        SerializableFunction<Object, Object> key = Projections.untyped(fields.get(fields.size() - 1));
        for (int i = fields.size() - 2; i >= 0; i--) {
            key = Projections.untyped(
                    new Projections.ToPair<Object, Object, Object>(Projections.untyped(fields.get(i)), key));
        }
        return key;
    }
}
