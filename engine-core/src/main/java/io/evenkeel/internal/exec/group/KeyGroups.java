package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The groups of one input, for operators that work on the values of a key. Confined to the task's thread. */
public final class KeyGroups implements Closeable {
    private final GroupCursor groups;

    /** Groups the first input, whose pairs pass through {@code observer}, possibly in several parts. */
    public KeyGroups(ReduceInputs inputs, UnaryOperator<BatchSource> observer) throws IOException {
        this.groups = new GroupsByRange(inputs, GroupSchema.of(inputs, 1), observer);
    }

    /**
     * Reads and closes {@code pairs}, which are rows of the first input in any order.
     *
     * @param bytes a lower estimate of their size
     */
    public KeyGroups(ReduceInputs inputs, BatchSource pairs, long bytes) throws IOException {
        this.groups = new GroupsByRange(inputs, GroupSchema.of(inputs, 1), pairs, bytes);
    }

    /** Moves to the next group, which invalidates the values of the current one. Returns false at the end. */
    public boolean next() throws IOException {
        return groups.next();
    }

    /** Returns the next groups without moving to them, or null if the next one has to be read by itself. */
    public @Nullable GroupBatch peek() {
        return groups.peek();
    }

    /** Moves to the last of the groups that {@link #peek} has returned. */
    public void skip(GroupBatch peeked) throws IOException {
        for (int i = 0; i < peeked.groups(); i++) {
            groups.next();
        }
    }

    public @Nullable Object key() {
        return groups.key();
    }

    /** Returns the values in the order of their arrival. */
    public ValueList values() {
        return groups.values(0);
    }

    @Override
    public void close() throws IOException {
        groups.close();
    }
}
