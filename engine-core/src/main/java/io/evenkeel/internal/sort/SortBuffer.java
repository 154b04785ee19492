package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.RowContainer;
import io.evenkeel.internal.vector.RowLengths;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a {@link Sorter} holds in memory. Rows are added, sorted once, and then read by their position in the order.
 *
 * <p>Values are stored in a {@link RowContainer}. A key is one word: its prefix if that is exact, otherwise its index in a {@link
 * SortKeys}. A hash table finds repeated keys, so that each is stored and compared once and the rows are sorted by its rank. The table
 * is dropped if keys hardly repeat.
 *
 * <p>The buffer reserves no memory; its owner asks {@link #bytes}. Confined to the task's thread.
 */
final class SortBuffer {

    /** A row takes two pairs of words while it is sorted, which also covers its word in an array that grows by doubling. */
    private static final int ROW_BYTES = 4 * Long.BYTES;

    /** The hash table is dropped when it has this many keys and over {@link #MAX_DISTINCT_SHARE} of the rows had a new one. */
    private static final int MIN_JUDGED_KEYS = 1 << 15;

    private static final double MAX_DISTINCT_SHARE = 0.8;

    private final TaskMemory memory;
    private final SortOrder order;
    private final RowContainer values;

    /** Null if prefixes are exact. */
    private final @Nullable SortKeys keys;

    /** The keys by their index, if {@link #keys} has only their normalized forms; otherwise null. */
    private final @Nullable RowContainer originalKeys;

    private @Nullable GroupByHash distinct;
    private int[] scratch = {};
    private long[] words = {};
    private int size;

    /** After sorting: for each row a word that decided its position, and its index. */
    private long[] sorted = {};

    SortBuffer(SpillContext context, SortOrder order, RowType valueType) {
        this.memory = context.memory();
        this.order = order;
        this.values = context.newContainer(valueType);
        this.keys = order.isExact() ? null : new SortKeys(order);
        this.originalKeys =
                order.encoded() instanceof SortOrder.Normalized ? context.newContainer(order.keyType()) : null;
        this.distinct = order.isExact() ? null : GroupByHash.ofEncodings(order.keyType());
    }

    int size() {
        return size;
    }

    /** Returns the memory needed to hold and sort the rows after adding these. */
    long bytes(Batch moreKeys, Batch moreValues) {
        int count = moreKeys.size();
        long bytes = values.bytes(moreValues) + ((long) size + count) * ROW_BYTES;
        if (keys == null) {
            return bytes;
        }
        int[] lengths = scratch(count);
        RowLengths.of(moreKeys, lengths);
        long length = 0;
        for (int row = 0; row < count; row++) {
            length += lengths[row];
        }
        bytes += originalKeys == null ? 0 : originalKeys.bytes(moreKeys);
        return bytes + keys.bytes(count, length) + (distinct == null ? 0 : distinct.bytes(count) + 2 * length);
    }

    private int[] scratch(int length) {
        scratch = scratch.length < length ? new int[length] : scratch;
        return scratch;
    }

    void add(Batch moreKeys, Batch moreValues) {
        int count = moreKeys.size();
        if (words.length < size + count) {
            long[] larger = memory.newLongs(2 * Integer.highestOneBit(size + count));
            System.arraycopy(words, 0, larger, 0, size);
            words = larger;
        }
        if (keys == null) {
            order.exactPrefixes(moreKeys, words, size);
        } else {
            addKeys(keys, moreKeys);
        }
        values.add(moreValues);
        size += count;
    }

    private void addKeys(SortKeys list, Batch more) {
        int count = more.size();
        int[] rows = scratch(count);
        if (distinct == null) {
            Arrays.fill(rows, 0, count, GroupByHash.NONE);
        } else {
            distinct.add(more, rows);
        }
        // The positions of the new keys overwrite the groups that have been read.
        int added = 0;
        for (int row = 0; row < count; row++) {
            if (rows[row] >= 0) {
                words[size + row] = rows[row];
            } else {
                words[size + row] = list.add(more, row);
                rows[added++] = row;
            }
        }
        if (originalKeys != null && added > 0) {
            originalKeys.add(added == count ? more : more.picked(rows, added));
        }
        if (list.size() >= MIN_JUDGED_KEYS && list.size() > MAX_DISTINCT_SHARE * (size + count)) {
            distinct = null;
        }
    }

    /** Sorts the rows; equal keys keep their order. Throws what the comparator throws. */
    void sort() {
        distinct = null;
        if (keys != null && keys.size() == size) {
            sorted = keys.sort();
            return;
        }
        int[] ranks = keys == null ? null : keys.ranks();
        long[] pairs = memory.newLongs(2 * size);
        for (int row = 0; row < size; row++) {
            pairs[2 * row] = ranks == null ? words[row] : ranks[(int) words[row]];
            pairs[2 * row + 1] = row;
        }
        words = keys == null ? new long[0] : words;
        PointerSort.sort(pairs, size, memory.newLongs(2 * size));
        sorted = pairs;
    }

    /**
     * Reads sorted rows from a position on, as many as fit into a batch.
     *
     * @param intoKeys a batch of the {@link SortOrder#storedType}, or null if keys are not needed
     * @return the number of rows; 0 at the end
     */
    int read(int from, @Nullable Batch intoKeys, Batch intoValues) {
        int fitting = Math.min(values.rowsAtATime(), Batch.rowsAtATime(keys == null ? 1 : 1L + keys.longest()));
        int count = Math.min(fitting, size - from);
        if (count == 0) {
            return 0;
        }
        int[] rows = scratch(count);
        for (int i = 0; i < count; i++) {
            rows[i] = (int) sorted[2 * (from + i) + 1];
        }
        values.take(rows, count, intoValues);
        if (intoKeys != null && keys == null) {
            long[] longs = intoKeys.column(0).open(count);
            for (int i = 0; i < count; i++) {
                longs[i] = sorted[2 * (from + i)] ^ Long.MIN_VALUE;
            }
        } else if (intoKeys != null && originalKeys != null) {
            for (int i = 0; i < count; i++) {
                rows[i] = (int) words[rows[i]];
            }
            originalKeys.take(rows, count, intoKeys);
        } else if (intoKeys != null && keys != null) {
            intoKeys.size(0);
            for (int i = 0; i < count; i++) {
                keys.copyTo((int) words[rows[i]], intoKeys);
            }
        }
        return count;
    }
}
