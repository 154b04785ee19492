package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable consumer of one argument. An exception from it fails the task, and its stack trace is reported first.
 */
@FunctionalInterface
public interface SerializableConsumer<T> extends Serializable {

    void accept(T value) throws Exception;
}
