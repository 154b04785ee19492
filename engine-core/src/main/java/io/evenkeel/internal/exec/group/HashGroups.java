package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.sort.PointerSort;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Positions;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Groups pairs in memory. A {@link GroupByHash} numbers the keys of all inputs, and a {@link GroupedValues} per input holds the values.
 * After {@link #finish} the groups are read in the order of their hashes; those with equal hashes in the order of their first rows.
 *
 * <p>It reserves no memory; its owner asks {@link #bytes}. Confined to the task's thread.
 */
final class HashGroups implements GroupCursor {

    /** The memory of a group while the groups are sorted: two pairs of words. It later holds the group's id and its hash. */
    private static final int GROUP_BYTES = 4 * Long.BYTES;

    private final TaskMemory memory;
    private final GroupSchema schema;
    private final GroupByHash table;
    private final GroupedValues[] sides;
    private final Batch keys;
    private int[] groups = {};

    /** After {@link #finish}: the hash and the id of each group, in order. */
    private long[] sorted = {};

    private int rank = -1;

    /** The keys of the groups from one rank up to another. */
    private IntFunction<@Nullable Object> decodedKeys = position -> null;

    private int decodedFrom;
    private int decodedTo;

    HashGroups(SpillContext context, GroupSchema schema) {
        this(context, schema, GroupByHash.of(schema.keyType(), context.memory().spareArrays()));
    }

    /** @param table an empty one for the keys */
    HashGroups(SpillContext context, GroupSchema schema, GroupByHash table) {
        this.memory = context.memory();
        this.schema = schema;
        this.table = table;
        this.keys = new Batch(schema.keyType());
        this.sides = schema.values().stream()
                .map(decoder -> new GroupedValues(context, decoder))
                .toArray(GroupedValues[]::new);
    }

    /** Returns the memory needed to hold and order the groups after adding these pairs. */
    long bytes(int side, Batch pairs) {
        long maxGroups = (long) table.size() + pairs.size();
        long bytes =
                table.bytes(pairs.size()) + table.valueBytes() + pairs.keys().bytes() + GROUP_BYTES * maxGroups;
        for (int i = 0; i < sides.length; i++) {
            bytes += (i == side ? sides[i].bytes(pairs.values()) : sides[i].bytes()) + 2 * Integer.BYTES * maxGroups;
        }
        return bytes;
    }

    void add(int side, Batch pairs) {
        table.add(pairs.keys(), groups(pairs.size()));
        sides[side].add(groups, pairs.values());
    }

    private int[] groups(int length) {
        groups = groups.length < length ? new int[length] : groups;
        return groups;
    }

    /** Returns the pairs of one input in the order in which they were added. This replaces {@link #finish}. */
    BatchSource replay(int side) {
        GroupedValues values = sides[side];
        Batch pairs = new Batch(schema.pairType(side));
        int[] rows = new int[Math.min(values.size(), Math.min(values.rowsAtATime(), table.rowsAtATime()))];
        int[] next = {0};
        return () -> {
            int count = Math.min(rows.length, values.size() - next[0]);
            if (count == 0) {
                return null;
            }
            Positions.ascend(next[0], count, rows);
            values.take(rows, count, groups(count), pairs.values());
            table.keys(groups, count, pairs.keys());
            pairs.size(count);
            next[0] += count;
            return pairs;
        };
    }

    /** Orders the groups. No pairs can be added afterwards. */
    void finish() {
        int size = table.size();
        sorted = memory.newLongs(2 * size);
        for (int first = 0; first < size; first += keys.size()) {
            int count = Math.min(table.rowsAtATime(), size - first);
            Positions.ascend(first, count, groups(count));
            table.keys(groups, count, keys);
            addToSorted(first, count, schema.hasher().of(keys));
        }
        PointerSort.sort(sorted, size, memory.newLongs(2 * size));
        for (GroupedValues side : sides) {
            side.arrange(size, this::groupAt);
        }
    }

    private void addToSorted(int first, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            sorted[2 * (first + i)] = hashes[i];
            sorted[2 * (first + i) + 1] = (long) first + i;
        }
    }

    private int groupAt(int position) {
        return (int) sorted[2 * position + 1];
    }

    @Override
    public boolean next() {
        rank = Math.min(rank + 1, table.size());
        return rank < table.size();
    }

    @Override
    public long hash() {
        return sorted[2 * rank];
    }

    @Override
    public @Nullable Object key() {
        if (rank >= decodedTo) {
            decodeKeys();
        }
        return decodedKeys.apply(rank - decodedFrom);
    }

    /** Decodes a batch of keys from the current rank on. */
    private void decodeKeys() {
        int count = Math.min(table.rowsAtATime(), table.size() - rank);
        table.keys(groupsFrom(rank, count), count, keys);
        decodedKeys = schema.keys().of(keys);
        decodedFrom = rank;
        decodedTo = rank + count;
    }

    @Override
    public @Nullable GroupBatch peek() {
        int first = rank + 1;
        int[] starts = first < table.size() ? sides[0].startsInBatch(first, table.rowsAtATime()) : null;
        if (starts == null) {
            return null;
        }
        int count = starts.length - 1;
        table.keys(groupsFrom(first, count), count, keys);
        return new GroupBatch(keys, sides[0].readGroups(first, count), starts);
    }

    private int[] groupsFrom(int first, int count) {
        int[] ids = groups(count);
        for (int i = 0; i < count; i++) {
            ids[i] = groupAt(first + i);
        }
        return ids;
    }

    @Override
    public ValueList values(int side) {
        return sides[side].of(rank);
    }

    /** Ends the use of the groups, and returns an empty table that has room for about as many keys. */
    GroupByHash clearedTable() {
        return table.cleared();
    }

    @Override
    public void close() {}
}
