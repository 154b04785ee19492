package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The groups of one input, for operators that work on the values of a key. Confined to the task's thread. */
public final class KeyGroups implements Closeable {
    private final Grouping grouping;
    private final GroupCursor groups;

    /**
     * Reads and closes {@code pairs}, which are rows of an input in any order.
     *
     * @param bytes a lower estimate of their size
     */
    public KeyGroups(ReduceInputs inputs, int input, BatchSource pairs, long bytes) throws IOException {
        GroupSchema schema = GroupSchema.of(List.of(inputs.pairType(input)));
        this.grouping = new Grouping(inputs.spills(), schema, inputs.heldBytes(), bytes);
        try (pairs) {
            grouping.addAll(0, pairs);
            this.groups = grouping.finish();
        } catch (Throwable e) {
            Closing.after(e, grouping);
            throw e;
        }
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
        grouping.close();
    }
}
