package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Groups the pairs of one or more inputs by key. This is the operator that implements {@code groupByKey},
 * {@code cogroup} and everything that is built on them.
 *
 * <p>While the pairs fit into memory they go into a {@link HashGroups}. Otherwise they are sorted by the hash of their
 * keys and read by {@link SortedGroups}, except for the values that {@link HotKeyLists} diverts. The result does not
 * depend on memory: groups are ordered by hash and then by their first rows, a group has the key of its first row, and
 * its values keep their order.
 *
 * <p>Confined to the task's thread.
 */
final class Grouping implements Closeable {

    private final SpillContext context;
    private final GroupSchema schema;
    private final long maxTableBytes;
    private final MemoryLease memory;

    /** Null once the pairs have not fitted. */
    private @Nullable HashGroups table;

    private final SortedSides sorted;
    private final HotKeyLists hotKeys;
    private final int[] coldRows = new int[Batch.MAX_ROWS];
    private final long[] labels = new long[Batch.MAX_ROWS];

    private @Nullable GroupCursor groups;

    /**
     * @param maxTableBytes the limit of the hash table, which cannot spill while it is read
     * @param inputBytes a lower estimate of the size of the pairs; above the limit they are sorted from the start
     */
    Grouping(SpillContext context, GroupSchema schema, long maxTableBytes, long inputBytes) {
        this(context, schema, maxTableBytes, inputBytes, null);
    }

    /**
     * @param before a grouping of about as many keys that has been read, whose hash table this one takes over; or null
     */
    Grouping(SpillContext context, GroupSchema schema, long maxTableBytes, long inputBytes, @Nullable Grouping before) {
        this.context = context;
        this.schema = schema;
        this.maxTableBytes = maxTableBytes;
        this.memory = context.memory().lease(new Unspillable("table of groups"));
        if (inputBytes <= maxTableBytes) {
            HashGroups reused = before == null ? null : before.table;
            this.table = reused == null
                    ? new HashGroups(context, schema)
                    : new HashGroups(context, schema, reused.clearedTable());
        }
        this.sorted = new SortedSides(context, schema);
        this.hotKeys = new HotKeyLists(context, schema);
    }

    /** Adds the remaining pairs of an input. Inputs are added in the order of their numbers. */
    void addAll(int side, BatchSource input) throws IOException {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            HashGroups held = table;
            if (held != null && memory.growWithin(held.bytes(side, pairs), maxTableBytes)) {
                held.add(side, pairs);
                input.recycle();
            } else {
                switchToSorting();
                sort(side, pairs);
            }
        }
    }

    private void switchToSorting() throws IOException {
        HashGroups held = table;
        if (held != null) {
            table = null;
            for (int side = 0; side < schema.sides(); side++) {
                addAll(side, held.replay(side));
            }
            memory.close();
        }
    }

    private void sort(int side, Batch pairs) throws IOException {
        long[] hashes = schema.hasher().of(pairs.keys());
        int count = hotKeys.divert(side, pairs, hashes, coldRows);
        for (int row = 0; row < pairs.size(); row++) {
            labels[row] = hashes[row] ^ Long.MIN_VALUE; // hashes are ordered as unsigned numbers
        }
        sorted.add(side, pairs, labels, coldRows, count);
    }

    /** Ends the input and returns the groups, which are closed with this grouping. */
    GroupCursor finish() throws IOException {
        HashGroups held = table;
        if (held != null) {
            held.finish();
            groups = held;
        } else {
            sorted.finish();
            groups = hotKeys.completing(new SortedGroups(context, schema, sorted, maxTableBytes));
        }
        return groups;
    }

    /** Returns whether the pairs are sorted, because they have not fitted into the hash table. */
    boolean isSorting() {
        return table == null;
    }

    /** Frees the memory and deletes the files. Idempotent. */
    @Override
    public void close() throws IOException {
        List<Closeable> parts = groups == null ? List.of(sorted, hotKeys) : List.of(groups);
        table = null;
        groups = null;
        memory.close();
        Cleanup.closeAll(parts);
    }
}
