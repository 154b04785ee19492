package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** Calls a function, but is another object, for code that recognises functions by their identity. Immutable. */
public record RepeatedFunction<A, B>(SerializableFunction<A, B> function) implements SerializableFunction<A, B> {
    @Override
    public B apply(A row) throws Exception {
        return function.apply(row);
    }
}
