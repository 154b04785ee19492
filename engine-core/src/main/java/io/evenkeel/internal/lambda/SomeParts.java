package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** The function that gives values as they are, for who looks at some of their parts only. Immutable. */
public record SomeParts(PartsRead read) implements SerializableFunction<Object, Object> {

    @Override
    public Object apply(Object value) {
        return value;
    }
}
