package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** An identity function that declares which parts of its argument the consumer reads. Immutable. */
public record PrunedParts(PartsRead read) implements SerializableFunction<Object, Object> {

    @Override
    public Object apply(Object value) {
        return value;
    }
}
