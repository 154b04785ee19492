package io.evenkeel.internal.record;

/**
 * A value that is valid only while it is the task's current row, such as the values of a large group.
 *
 * <p>A class rather than an interface, because every row is tested for it: a negative interface check makes the JVM
 * scan all interfaces of the row's class.
 */
public abstract class Detachable {

    /** Returns a copy that stays valid; it must fit into memory. */
    public abstract Object detached();
}
