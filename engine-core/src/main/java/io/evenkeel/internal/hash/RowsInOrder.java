package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.sort.PointerSort;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.RowContainer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Flat pairs in memory, whose values are given in the natural order of their keys; those of equal keys as they came. Each key is a
 * word: the number that it is, or its group in a {@link GroupByHash}, so that a key which comes again is compared once. It takes no
 * memory by itself; who has it asks what it will need. Confined to the task's thread.
 */
public final class RowsInOrder {

    /** While it is sorted a row has two pairs of words; until then one word, in an array with room for as many. */
    private static final int ROW_BYTES = 4 * Long.BYTES;

    private final RowType rowType;
    private final RowContainer values;

    /** One of the two is null. */
    private final @Nullable PrimitiveKind numbers;

    private final @Nullable GroupByHash table;
    private final int[] groups = new int[Batch.MOST_ROWS];
    private long[] keys = {};
    private int size;

    public RowsInOrder(RowType pairs) {
        Batch like = new Batch(pairs);
        RowType key = like.keys().rowType();
        this.rowType = pairs;
        this.values = new RowContainer(like.values());
        this.numbers = key.kind() == RowType.Kind.NUMBER ? PrimitiveKind.of(key.type()) : null;
        this.table = numbers == null ? GroupByHash.ofEncodings(like.keys()) : null;
    }

    /** What it takes with these pairs, at most, also while it is sorted. */
    public long bytes(Batch more) {
        long bytes = values.bytes(more.values()) + ((long) size + more.size()) * ROW_BYTES;
        return table == null
                ? bytes
                : bytes
                        + table.bytes(more.size())
                        + 3 * (table.valueBytes() + more.keys().bytes())
                        + ((long) table.size() + more.size())
                                * (KeyRanks.KEY_BYTES + Long.BYTES * more.keys().columns());
    }

    public void add(Batch pairs) {
        int count = pairs.size();
        keys = keys.length < size + count ? Arrays.copyOf(keys, 2 * (size + count)) : keys;
        if (table == null) {
            System.arraycopy(pairs.column(0).words(count), 0, keys, size, count);
        } else {
            table.add(pairs.keys(), groups);
            for (int row = 0; row < count; row++) {
                keys[size + row] = Math.max(groups[row], ~groups[row]);
            }
        }
        values.add(pairs.values());
        size += count;
    }

    /** The pairs as they came; nothing is added any more. */
    public BatchSource pairs() {
        Batch pairs = new Batch(rowType);
        int[] places = new int[Math.min(values.rowsAtATime(), table == null ? Batch.MOST_ROWS : table.rowsAtATime())];
        int[] next = {0};
        return () -> {
            int count = Math.min(places.length, size - next[0]);
            if (count == 0) {
                return null;
            }
            GroupByHash.ascend(next[0], count, places);
            values.take(places, count, pairs.values());
            takeKeys(next[0], count, pairs.keys());
            pairs.size(count);
            next[0] += count;
            return pairs;
        };
    }

    private void takeKeys(int first, int count, Batch into) {
        if (table == null) {
            System.arraycopy(keys, first, into.column(0).open(count), 0, count);
            return;
        }
        for (int row = 0; row < count; row++) {
            groups[row] = (int) keys[first + row];
        }
        table.keys(groups, count, into);
    }

    /** Sorts, and gives the values; it is asked for nothing else afterwards. Throws what comparing keys throws. */
    public BatchSource sorted(boolean isDescending) {
        long[] sorted = orderedWords(isDescending ? -1 : 0);
        keys = new long[0];
        PointerSort.sort(sorted, size, new long[sorted.length]);
        Batch rows = new Batch(rowType).values();
        int[] places = new int[values.rowsAtATime()];
        int[] next = {0};
        return () -> {
            int count = Math.min(places.length, size - next[0]);
            if (count == 0) {
                return null;
            }
            for (int row = 0; row < count; row++) {
                places[row] = (int) sorted[2 * (next[0] + row) + 1];
            }
            values.take(places, count, rows);
            next[0] += count;
            return rows;
        };
    }

    /** For each row a word in the order of its key, with some bits turned, and its place. */
    private long[] orderedWords(long turned) {
        int[] ranks = table == null ? new int[0] : KeyRanks.of(table, new Batch(rowType).keys());
        long[] pairs = new long[2 * size];
        for (int row = 0; row < size; row++) {
            pairs[2 * row] = turned ^ (numbers == null ? ranks[(int) keys[row]] : numbers.ordered(keys[row]));
            pairs[2 * row + 1] = row;
        }
        return pairs;
    }
}
