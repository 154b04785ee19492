package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable function that returns a primitive {@code double}. An exception from it fails the task, and its stack
 * trace is reported first.
 */
@FunctionalInterface
public interface SerializableToDoubleFunction<T> extends Serializable {

    double applyAsDouble(T value) throws Exception;
}
