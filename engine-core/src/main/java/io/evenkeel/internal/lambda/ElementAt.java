package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** Returns an element of an array of doubles or objects. If the array is stored in columns, it just selects one. Immutable. */
public record ElementAt(int place) implements SerializableFunction<Object, Object> {
    @Override
    public Object apply(Object array) {
        return array instanceof double[] numbers ? (Object) numbers[place] : ((Object[]) array)[place];
    }
}
