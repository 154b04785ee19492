package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;

/** A function that returns the pair of the results of two others for the same argument. */
public interface PairOfFunctions {

    SerializableFunction<Object, Object> first();

    SerializableFunction<Object, Object> second();
}
