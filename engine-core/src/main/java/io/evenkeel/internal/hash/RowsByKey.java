package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.CountingSort;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Flat pairs in memory, found by their keys. Once it is finished the rows of a key lie side by side, in the
 * order they came. It takes no memory by itself; who has it asks what it will need. Confined to the task's thread.
 */
public final class RowsByKey {
    private final RowType rowType;
    private final GroupByHash keys;
    private Batch values;
    private int[] found = {};

    /** The group of each row; empty as long as each key has one row, whose place it is. */
    private int[] groups = {};

    /** Where the rows of each group begin, likewise. */
    private int[] starts = {};

    public RowsByKey(RowType pairs) {
        Batch like = new Batch(pairs);
        this.rowType = pairs;
        this.keys = new GroupByHash(like.keys());
        this.values = like.values();
    }

    /** What it takes with these rows: arrays have room for more, and are copied in the end. */
    public long bytes(Batch more) {
        return keys.bytes(more.size())
                + 2 * (values.bytes() + more.bytes())
                + (isUnique() ? 0 : values.bytes() + 4L * Integer.BYTES * values.size());
    }

    public void add(Batch pairs) {
        int before = values.size();
        found = found.length < pairs.size() ? new int[pairs.size()] : found;
        keys.add(pairs.keys(), found);
        values.append(pairs.values());
        if (!isUnique()) {
            int known = groups.length;
            groups = known < values.size() ? Arrays.copyOf(groups, 2 * values.size()) : groups;
            GroupByHash.ascend(0, known == 0 ? before : 0, groups);
            for (int row = 0; row < pairs.size(); row++) {
                groups[before + row] = Math.max(found[row], ~found[row]);
            }
        }
    }

    /** Takes no more. */
    public void finish() {
        if (isUnique()) {
            return;
        }
        int[] order = new int[values.size()];
        starts = CountingSort.order(groups, order.length, keys.size(), order);
        Batch ordered = new Batch(values.rowType());
        ordered.pick(values, order, 0, order.length);
        values = ordered;
        for (int group = 0; group < keys.size(); group++) {
            Arrays.fill(groups, starts[group], starts[group + 1], group);
        }
    }

    /** Whether each key has one row, whose place is its group. */
    public boolean isUnique() {
        return keys.size() == values.size();
    }

    public RowType rowType() {
        return rowType;
    }

    public GroupByHash keys() {
        return keys;
    }

    public Batch values() {
        return values;
    }

    /** The first row of a group, which is the one behind the last of the group before. */
    public int start(int group) {
        return starts.length == 0 ? group : starts[group];
    }

    public int group(int row) {
        return groups.length == 0 ? row : groups[row];
    }

    /** How many of its rows may be worked on at a time. */
    public int rowsAtATime() {
        return Math.min(keys.rowsAtATime(), values.rowsAtATime());
    }

    /** The pairs of the groups that are wanted. */
    public BatchSource pairs(IntPredicate isWanted) {
        Batch pairs = new Batch(rowType);
        int[] places = new int[Math.min(values.size(), rowsAtATime())];
        int[] ofPlaces = new int[places.length];
        int[] next = {0};
        return () -> {
            int count = 0;
            for (; next[0] < values.size() && count < places.length; next[0]++) {
                places[count] = next[0];
                ofPlaces[count] = group(next[0]);
                count += isWanted.test(ofPlaces[count]) ? 1 : 0;
            }
            keys.keys(ofPlaces, count, pairs.keys());
            pairs.values().pick(values, places, 0, count);
            pairs.size(count);
            return count == 0 ? null : pairs;
        };
    }
}
