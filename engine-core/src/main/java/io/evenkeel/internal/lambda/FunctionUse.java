package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** One use of a function. It has an identity of its own, for driver code that recognises functions by theirs. Immutable. */
public record FunctionUse<A, B>(SerializableFunction<A, B> function) implements SerializableFunction<A, B> {
    @Override
    public B apply(A row) throws Exception {
        return function.apply(row);
    }

    /** Tasks call the function directly. */
    private Object readResolve() {
        return function;
    }
}
