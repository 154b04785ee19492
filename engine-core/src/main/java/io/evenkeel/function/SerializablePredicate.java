package io.evenkeel.function;

import java.io.Serializable;

/** A serializable predicate. An exception from it fails the task, and its stack trace is reported first. */
@FunctionalInterface
public interface SerializablePredicate<T> extends Serializable {

    boolean test(T value) throws Exception;
}
