package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/**
 * The identity function on a state that its consumer may modify, because the caller replaces it with the result. A trace treats
 * such a bean as a new one with the same fields. Immutable.
 */
record OwnedState() implements SerializableFunction<Object, Object> {
    @Override
    public Object apply(Object state) {
        return state;
    }
}
