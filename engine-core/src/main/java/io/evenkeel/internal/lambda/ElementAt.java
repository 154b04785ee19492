package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** The function that gives an element of an array of doubles, or of objects: where these lie in columns, one of them. Immutable. */
public record ElementAt(int place) implements SerializableFunction<Object, Object> {
    @Override
    public Object apply(Object array) {
        return array instanceof double[] numbers ? (Object) numbers[place] : ((Object[]) array)[place];
    }
}
