package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/**
 * A function of the engine that reads a finished aggregation state or a key, and changes nothing. It is pure, which the
 * analysis could not prove because it reads arrays or lists. Immutable.
 */
public record StateFunction(SerializableFunction<Object, ?> function) implements SerializableFunction<Object, Object> {

    @Override
    @SuppressWarnings("NullAway") // results may be null
    public Object apply(Object state) throws Exception {
        return function.apply(state);
    }
}
