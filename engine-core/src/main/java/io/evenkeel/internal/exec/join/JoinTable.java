package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.CountingSort;
import io.evenkeel.internal.vector.Positions;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The build side of a hash join: a {@link GroupByHash} of its keys, and its rows. After {@link #finish} the rows of a key have
 * consecutive positions, in the order in which they were added. As long as all keys are unique, the position of a row is its group
 * id and nothing else is stored.
 *
 * <p>The table reserves no memory. Its owner asks {@link #bytes} before adding a batch. Confined to one thread until it is finished;
 * then threads may share it, each probing its own {@link GroupByHash#view} of the keys.
 */
final class JoinTable {
    private final RowType pairType;
    private final boolean isDistinct;
    private final GroupByHash keys;
    private Batch values;

    /** The key of each row, where equal keys can differ and the join emits them; otherwise null. */
    private @Nullable Batch rowKeys;

    /** The group of each position; empty if keys are unique. */
    private int[] groups = {};

    private int[] starts = {};

    private int[] added = {};

    /**
     * @param isDistinct whether only the first row of each key is stored, which is enough for the right side of a semi join
     * @param emitsKeys whether the keys of this side appear in the output
     */
    JoinTable(RowType pairType, boolean isDistinct, boolean emitsKeys) {
        this(pairType, GroupByHash.of(pairType.parts().get(0)), isDistinct, emitsKeys);
    }

    /** Returns a table to broadcast, for which the type of the probe keys is not known. */
    static JoinTable forAnyProbe(RowType pairType, boolean isDistinct) {
        return new JoinTable(pairType, GroupByHash.forAnyProbe(pairType.parts().get(0)), isDistinct, false);
    }

    /**
     * Returns an empty table that takes over the memory of this one, so that it need not grow again. Batches that were
     * gathered from this one stay valid.
     */
    JoinTable cleared() {
        JoinTable empty = new JoinTable(pairType, keys.cleared(), isDistinct, rowKeys != null);
        values.restart();
        empty.values = values;
        empty.added = added;
        return empty;
    }

    private JoinTable(RowType pairType, GroupByHash keys, boolean isDistinct, boolean emitsKeys) {
        Batch pairs = new Batch(pairType);
        this.pairType = pairType;
        this.isDistinct = isDistinct;
        this.keys = keys;
        this.values = pairs.values();
        this.rowKeys = emitsKeys && keys.kind() != KeyKind.BINARY ? pairs.keys() : null;
    }

    /** Returns the peak memory use with one more batch: arrays grow by doubling, and {@link #finish} copies the rows. */
    long bytes(Batch more) {
        return keys.bytes(more.size())
                + 2 * (rowBytes() + more.bytes())
                + (isUnique() ? 0 : rowBytes() + 4L * Integer.BYTES * size());
    }

    private long rowBytes() {
        return values.bytes() + (rowKeys == null ? 0 : rowKeys.bytes());
    }

    void add(Batch pairs) {
        int before = size();
        added = added.length < pairs.size() ? new int[pairs.size()] : added;
        keys.add(pairs.keys(), added);
        Batch stored = isDistinct ? firstOfEachKey(pairs) : pairs;
        values.append(stored.values());
        if (rowKeys != null) {
            rowKeys.append(stored.keys());
        }
        if (!isUnique()) {
            boolean wasUnique = groups.length == 0;
            groups = groups.length < size() ? Arrays.copyOf(groups, 2 * size()) : groups;
            Positions.ascend(0, wasUnique ? before : 0, groups);
            for (int row = 0; row < pairs.size(); row++) {
                groups[before + row] = Math.max(added[row], ~added[row]);
            }
        }
    }

    /** Stops sharing flat dictionaries with the pairs that were added. */
    void ownFlatDictionaries() {
        values.ownFlatDictionaries();
        if (rowKeys != null) {
            rowKeys.ownFlatDictionaries();
        }
    }

    private Batch firstOfEachKey(Batch pairs) {
        int count = 0;
        for (int row = 0; row < pairs.size(); row++) {
            int isNew = added[row] >>> (Integer.SIZE - 1);
            added[count] = row;
            count += isNew;
        }
        return count == pairs.size() ? pairs : pairs.picked(added, count);
    }

    /** Brings the rows of each key together. No row may be added afterwards. */
    void finish() {
        if (isUnique()) {
            return;
        }
        int[] order = new int[size()];
        starts = CountingSort.order(groups, order.length, keys.size(), order);
        values = values.picked(order, order.length);
        rowKeys = rowKeys == null ? null : rowKeys.picked(order, order.length);
        for (int group = 0; group < keys.size(); group++) {
            Arrays.fill(groups, starts[group], starts[group + 1], group);
        }
    }

    int size() {
        return values.size();
    }

    /** Returns whether each key has one row. */
    private boolean isUnique() {
        return keys.size() == size();
    }

    GroupByHash keys() {
        return keys;
    }

    /** Returns the values of all rows, by position. */
    Batch values() {
        return values;
    }

    /** Returns the first position of each group and the end of the last one, or an empty array if keys are unique. */
    int[] starts() {
        return starts;
    }

    private int group(int position) {
        return groups.length == 0 ? position : groups[position];
    }

    /** Returns the number of rows that one batch may hold, given the longest row. */
    int rowsAtATime() {
        return Math.min(rowKeys == null ? keys.rowsAtATime() : rowKeys.rowsAtATime(), values.rowsAtATime());
    }

    /** Returns the key of each row by position, or null if they are not stored because any equal key will do. */
    @Nullable
    Batch rowKeys() {
        return rowKeys;
    }

    /** Returns the pairs of the groups that a predicate selects. The table need not be finished. */
    BatchSource pairs(IntPredicate selectsGroup) {
        return new Scan(selectsGroup);
    }

    private final class Scan implements BatchSource {
        private final IntPredicate selectsGroup;
        private final Batch pairs = new Batch(pairType);
        private final int[] positions = new int[Math.min(size(), rowsAtATime())];
        private final int[] groupIds = new int[positions.length];
        private int next;

        Scan(IntPredicate selectsGroup) {
            this.selectsGroup = selectsGroup;
        }

        @Override
        public @Nullable Batch next() {
            int count = 0;
            for (; next < size() && count < positions.length; next++) {
                positions[count] = next;
                groupIds[count] = group(next);
                count += selectsGroup.test(groupIds[count]) ? 1 : 0;
            }
            if (count == 0) {
                return null;
            }
            if (rowKeys == null) {
                keys.keys(groupIds, count, pairs.keys());
            } else {
                pairs.keys().pick(rowKeys, positions, 0, count);
            }
            pairs.values().pick(values, positions, 0, count);
            pairs.size(count);
            return pairs;
        }
    }
}
