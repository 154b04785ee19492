package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable function of one argument. An exception from it fails the task, and its stack trace is reported first.
 */
@FunctionalInterface
public interface SerializableFunction<T, R> extends Serializable {

    R apply(T value) throws Exception;
}
