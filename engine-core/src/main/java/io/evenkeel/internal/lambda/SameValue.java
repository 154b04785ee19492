package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** The identity function, as a class that the engine can recognise. */
public record SameValue() implements SerializableFunction<Object, Object> {

    /** Returns the identity function of a type. */
    @SuppressWarnings("unchecked")
    public static <T> SerializableFunction<T, T> function() {
        return (SerializableFunction<T, T>) (SerializableFunction<?, ?>) new SameValue();
    }

    @Override
    public Object apply(Object value) {
        return value;
    }
}
