package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** The function that gives what it gets. A type of its own, so that it can be told from others. */
public record SameValue() implements SerializableFunction<Object, Object> {

    /** The same with the types that are wanted. */
    @SuppressWarnings("unchecked")
    public static <T> SerializableFunction<T, T> function() {
        return (SerializableFunction<T, T>) (SerializableFunction<?, ?>) new SameValue();
    }

    @Override
    public Object apply(Object value) {
        return value;
    }
}
