package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/**
 * A function of the engine that reads a finished aggregation state or a key, and changes nothing. It is pure, which the
 * analysis could not prove because it reads arrays or lists. Immutable.
 *
 * @param resultType a class of all results other than null; if it is scalar, they can be stored in a column
 * @param isTraced whether a {@link Trace} follows its bytecode for a state in columns, so that it can be vectorised
 */
public record StateFunction(SerializableFunction<Object, ?> function, Class<?> resultType, boolean isTraced)
        implements SerializableFunction<Object, Object> {

    /** Creates a function with results of any class. */
    public StateFunction(SerializableFunction<Object, ?> function) {
        this(function, Object.class, false);
    }

    @Override
    @SuppressWarnings("NullAway") // results may be null
    public Object apply(Object state) throws Exception {
        return function.apply(state);
    }
}
