package io.evenkeel.internal.format.scan;

import org.jspecify.annotations.Nullable;

/** Makes the values that a reader meets for the first time. Confined to the reader's thread. */
@FunctionalInterface
public interface ValueMaker {

    /** Stands for what is no value: the rows before it are taken, and the reader says why this one is not. */
    Object REFUSED = new Object();

    /** The value of a row, or of an entry of a file's dictionary; or {@link #REFUSED}. */
    @Nullable
    Object make(int number);
}
