package io.evenkeel.internal.intrinsic;

import org.jspecify.annotations.Nullable;

/**
 * A method of the JDK, specialised for all arguments but one. It has no side effects, and calls no code of the program.
 * Thread-safe.
 */
@FunctionalInterface
interface FastPath {

    /** Declines every call. */
    FastPath NONE = argument -> null;

    /** Returns what the method does. Returns null or throws to leave the call to the method itself. */
    @Nullable
    Object apply(Object argument);
}
