package io.evenkeel.function;

import java.io.Serializable;

/** A serializable supplier. An exception from it fails the task, and its stack trace is reported first. */
@FunctionalInterface
public interface SerializableSupplier<T> extends Serializable {

    T get() throws Exception;
}
