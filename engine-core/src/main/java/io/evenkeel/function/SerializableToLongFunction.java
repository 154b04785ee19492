package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable function that returns a primitive {@code long}. An exception from it fails the task, and its stack
 * trace is reported first.
 */
@FunctionalInterface
public interface SerializableToLongFunction<T> extends Serializable {

    long applyAsLong(T value) throws Exception;
}
