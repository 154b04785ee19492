package io.evenkeel.internal.lambda;

import java.util.BitSet;

/**
 * An identity function that the optimizer inserts to declare which components of a record are read downstream.
 * Immutable, and equal to one that declares the same.
 */
public interface ComponentSelection {

    /** Returns whether the selection applies to records of this class. */
    boolean isOf(Class<?> type);

    /** Returns the indexes of the components that are read. */
    BitSet read();
}
