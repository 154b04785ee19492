package io.evenkeel.function;

import java.io.Serializable;

/**
 * A serializable function of two arguments. An exception from it fails the task, and its stack trace is reported first.
 */
@FunctionalInterface
public interface SerializableBiFunction<A, B, R> extends Serializable {

    R apply(A first, B second) throws Exception;
}
