package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.HashSlots;
import io.evenkeel.internal.vector.RecentStrings;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The table for {@link KeyKind#BINARY} keys that are one encoded column, such as strings. Dictionary ids are already dense and in
 * order of appearance, so a group id is the key's dictionary id minus 1, and no second lookup is needed. Confined to one thread.
 */
final class DictionaryKeyTable extends GroupByHash {

    static final int RECENT_SLOTS = 1 << 12;
    private static final double MAX_MISS_RATE = 0.5;

    /** An upper bound for the index slots, the offset and the hash of one entry, relative to a power of two. */
    private static final int GROUP_BYTES = 48;

    private final DistinctValues values;

    /** Whether the last batch had a new key, so that the next one probably has one too. */
    private boolean grew;

    /** Null until strings arrive as objects. */
    private @Nullable RecentStrings recent;

    DictionaryKeyTable(RowType type, SpareArrays arrays) {
        this(type, new DistinctValues(type.ownCodec(), arrays), arrays);
    }

    private DictionaryKeyTable(RowType type, DistinctValues values, SpareArrays arrays) {
        super(type, arrays);
        this.values = values;
    }

    @Override
    public GroupByHash view() {
        return new DictionaryKeyTable(type, new DistinctValues(values), SpareArrays.NONE);
    }

    @Override
    public GroupByHash cleared() {
        return new DictionaryKeyTable(type, values.cleared(), arrays);
    }

    @Override
    public void release() {
        values.release();
    }

    @Override
    public int size() {
        return values.dictionary().size() - 1;
    }

    @Override
    public int capacity(int more) {
        return HashSlots.roundedUp(size() + more);
    }

    @Override
    public long bytes(int more) {
        return valueBytes() + (long) GROUP_BYTES * (capacity(more) - capacity(0));
    }

    @Override
    public long valueBytes() {
        return values.bytes();
    }

    @Override
    public int rowsAtATime() {
        return Batch.rowsAtATime(1L + values.dictionary().longest());
    }

    @Override
    public void add(Batch keys, int[] groups) {
        int count = keys.size();
        if (!grew && values.knownIndexes(keys.column(0), count, groups)) {
            return;
        }
        int before = size();
        int next = before;
        int signs = 0;
        long[] ids = values.ids(keys.column(0), count, true).words(count);
        for (int row = 0; row < count; row++) {
            int group = (int) ids[row] - 1;
            int isNew = (next - 1 - group) >> (Integer.SIZE - 1); // a mask, because a branch would be unpredictable
            groups[row] = group ^ isNew;
            next -= isNew;
            signs |= group;
        }
        grew = next > before;
        if (signs < 0) {
            throw new IllegalStateException("a key of " + type.ownCodec().descriptor() + " has no value");
        }
    }

    @Override
    public int add(@Nullable Object key) {
        if (!(key instanceof String text) || size() == 0) {
            return encodeAndAdd(key);
        }
        RecentStrings known = recent == null ? new RecentStrings(RECENT_SLOTS, MAX_MISS_RATE) : recent;
        recent = known;
        if (!known.takes(text)) {
            return encodeAndAdd(key);
        }
        int group = known.get(text);
        if (group == RecentStrings.MISSING) {
            group = encodeAndAdd(key);
            known.put(text, group < 0 ? ~group : group);
        }
        return group;
    }

    private int encodeAndAdd(@Nullable Object key) {
        int next = size();
        Vector column = Objects.requireNonNull(batchOf(key), "the key type does not accept the key")
                .column(0);
        int group = values.add(column.dictionary(), (int) column.get(0)) - 1;
        return group == next ? ~group : group;
    }

    @Override
    void addDistinct(Batch keys) {
        values.ids(keys.column(0), keys.size(), true);
    }

    @Override
    public void find(Batch keys, int[] groups) {
        long[] ids = values.ids(keys.column(0), keys.size(), false).words(keys.size());
        for (int row = 0; row < keys.size(); row++) {
            groups[row] = Math.max(NONE, (int) ids[row] - 1);
        }
    }

    @Override
    public int find(@Nullable Object key) {
        Batch row = batchOf(key);
        if (row == null) {
            return NONE;
        }
        Vector column = row.column(0);
        return Math.max(NONE, values.find(column.dictionary(), (int) column.get(0)) - 1);
    }

    @Override
    public void keys(int[] groups, int count, Batch into) {
        long[] ids = into.column(0).open(count);
        for (int row = 0; row < count; row++) {
            ids[row] = groups[row] + 1L;
        }
        into.column(0).use(values.dictionary());
        into.size(count);
    }
}
