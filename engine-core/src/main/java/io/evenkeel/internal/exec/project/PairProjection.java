package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.util.Optional;

/**
 * Evaluates a batch of key-value pairs without creating the pairs. Confined to the task's thread.
 */
public record PairProjection(RowFilter filter, RowProjection key, RowProjection value) {

    @SuppressWarnings("NullAway") // keys may be null
    public static final SerializableFunction<Object, Object> KEY = pair -> ((Pair<?, ?>) pair).key();

    @SuppressWarnings("NullAway") // values may be null
    public static final SerializableFunction<Object, Object> VALUE = pair -> ((Pair<?, ?>) pair).value();

    /** Returns the projection for rows like these; empty if they have to be passed on one at a time. */
    public static Optional<PairProjection> of(ColumnRows pairs) {
        return of(pairs, KEY, VALUE);
    }

    /** Does the same for any rows, given their key and value functions. */
    static Optional<PairProjection> of(
            ColumnRows rows, SerializableFunction<Object, Object> keyOf, SerializableFunction<Object, Object> valueOf) {
        return RowProjection.of(rows, keyOf)
                .flatMap(key -> RowProjection.of(rows, valueOf)
                        .flatMap(value -> RowFilter.of(rows).map(filter -> new PairProjection(filter, key, value))));
    }
}
