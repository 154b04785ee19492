package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.SqlKeys;

/**
 * Returns a join key, or null if one of its components is null. The key is a record or a {@code Row} of scalars, so the analysis knows
 * that it is not changed, and its columns need not be copied. Immutable.
 */
public record CompleteKey() implements SerializableFunction<Object, Object> {
    @Override
    @SuppressWarnings("NullAway") // keys may be null
    public Object apply(Object key) {
        return SqlKeys.hasNull(key) ? null : key;
    }
}
