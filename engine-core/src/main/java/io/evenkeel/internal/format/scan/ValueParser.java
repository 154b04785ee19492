package io.evenkeel.internal.format.scan;

import org.jspecify.annotations.Nullable;

/** Parses a value with a reader's general parser. Confined to the reader's thread. */
@FunctionalInterface
public interface ValueParser {

    /** Returned for an invalid value. The rows before it are kept, and the reader reports the cause. */
    Object REJECTED = new Object();

    /** Returns the value of a row, or {@link #REJECTED}. */
    @Nullable
    Object make(int number);
}
