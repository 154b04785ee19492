package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable consumer of two arguments. An exception from it fails the task, and its stack trace is reported first.
 */
@FunctionalInterface
public interface SerializableBiConsumer<A, B> extends Serializable {

    void accept(A first, B second) throws Exception;
}
