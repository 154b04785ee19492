package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/**
 * The identity function on values of any class, which declares that only some of their parts are read downstream. Unlike {@link
 * PrunedParts} it is a projection: columnar values stay columnar, and their other parts become null or 0. Immutable.
 */
public record SelectedParts(PartsRead read) implements SerializableFunction<Object, Object> {
    @Override
    public Object apply(Object value) {
        return value;
    }
}
