package io.evenkeel.internal.exec.group;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A cursor over keys with their values. It starts before the first group. Confined to the task's thread. */
interface GroupCursor extends Closeable {

    /** Moves to the next group, which invalidates the values of the current one. Returns false at the end. */
    boolean next() throws IOException;

    /** Returns the {@link GroupHasher hash} of the key. */
    long hash();

    @Nullable
    Object key();

    /** Returns the values of the key in one input, in the order of their arrival. */
    ValueList values(int side);

    /**
     * Returns the next groups of a single input without moving to them. Returns null if they are not in memory, or have too few values
     * before a group that does not fit.
     */
    default @Nullable GroupBatch peek() {
        return null;
    }
}
