package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.vector.Batch;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Groups without objects: flat keys, and the numbers that their values are combined to. It takes no memory by itself; who has it
 * asks what it will need. Confined to the task's thread.
 */
public final class GroupTable {
    /** What no table may take: its arrays have an end. */
    public static final long MOST_BYTES = 1L << 30;

    private final GroupedAccumulator<Object, Object> combined;
    private GroupByHash table;
    private int[] groups = {};
    private int capacity;

    /** One for keys such as these. */
    public GroupTable(Combiner<Object, Object> combiner, Batch keys) {
        this.combined = combiner.column();
        this.table = new GroupByHash(keys);
    }

    /** The codec of what a combiner keeps of a group, if that is so many numbers. */
    public static Optional<Codec<Object>> codecOf(Combiner<?, ?> combiner, CodecRegistry codecs) {
        return combiner.column().numbers().map(codecs::fromDescriptor);
    }

    public int size() {
        return table.size();
    }

    /** What it takes once it has so many keys more. */
    public long bytes(int more) {
        return table.bytes(more) + combined.groupBytes() * table.capacity(more);
    }

    /** What the encoded parts of its keys take. */
    long keyBytes() {
        return table.valueBytes();
    }

    private int[] groups(int count) {
        groups = groups.length < count ? new int[count] : groups;
        return groups;
    }

    private int[] find(Batch keys) {
        table.add(keys, groups(keys.size()));
        if (capacity < table.size()) {
            capacity = table.capacity(0);
            combined.resize(capacity);
        }
        return groups;
    }

    /** Combines what was taken from the values of rows with these keys. Throws what the combiner throws. */
    public void add(Batch keys, RowValues values) throws Exception {
        combined.addAll(find(keys), values, 0);
    }

    /** Merges pairs of a key and what was combined for it. */
    public void merge(Batch pairs) {
        combined.mergeAll(find(pairs.keys()), pairs.values());
    }

    /** The same where that is an object for each key. Throws what the combiner throws. */
    public void merge(Batch keys, List<Object> more) throws Exception {
        int[] found = find(keys);
        for (int row = 0; row < keys.size(); row++) {
            if (found[row] < 0) {
                combined.put(~found[row], more.get(row));
            } else {
                combined.merge(found[row], more.get(row));
            }
        }
    }

    /** Gives some groups, from one on, as pairs; false if only their keys are there, since some are no numbers. */
    public boolean store(int first, Batch pairs) {
        pairs.size(keys(first, pairs.keys()));
        return combined.store(first, pairs.values());
    }

    private int keys(int first, Batch into) {
        int count = Math.min(table.rowsAtATime(), size() - first);
        GroupByHash.ascend(first, count, groups(count));
        table.keys(groups, count, into);
        return count;
    }

    /** What a group is combined to. */
    public @Nullable Object combined(int group) {
        return combined.get(group);
    }

    /**
     * Goes on with keys of a codec that takes all that the one before did.
     *
     * @return false if that takes some of them for equal; nothing has changed then
     */
    public boolean widen(RowType before, RowType wider) {
        Batch keys = new Batch(before);
        Batch written = new Batch(wider);
        GroupByHash widened = new GroupByHash(written);
        for (int first = 0; first < size(); first += keys.size()) {
            keys(first, keys);
            written.recode(keys);
            widened.add(written, groups);
        }
        table = widened.size() == size() ? widened : table;
        return table == widened;
    }
}
