package io.evenkeel.internal.vector;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Flat rows in memory that are taken out in any order. The words of a row lie side by side, so that taking it waits for memory
 * once; equal encoded values are kept once. It takes no memory by itself; who has it asks what it will need. Confined to the task's
 * thread.
 */
public final class RowContainer {

    private static final int PAGE_BITS = 12;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;

    /** Where in a row each column begins, in ints, and where the row ends. */
    private final int[] starts;

    private final int width;
    private final @Nullable DistinctValues[] values;
    private int[][] pages = {};
    private int size;

    /** One for rows such as these. */
    public RowContainer(Batch like) {
        this.starts = new int[like.columns() + 1];
        this.values = new DistinctValues[like.columns()];
        for (int column = 0; column < values.length; column++) {
            PrimitiveKind kind = like.kind(column);
            values[column] = kind == null ? new DistinctValues() : null;
            starts[column + 1] = starts[column] + (kind != null && kind.width() > Integer.BYTES ? 2 : 1);
        }
        this.width = starts[values.length];
    }

    /** What it takes with these rows at most: what has the encoded values grows by doubling. */
    public long bytes(Batch more) {
        long bytes = ((long) size + more.size() + PAGE_ROWS) * width * Integer.BYTES;
        for (int column = 0; column < values.length; column++) {
            DistinctValues some = values[column];
            bytes += some == null
                    ? 0
                    : 2
                            * (some.bytes()
                                    + (long) more.size() * more.column(column).longestValue());
        }
        return bytes;
    }

    public void add(Batch rows) {
        int count = rows.size();
        for (int page = (size + PAGE_ROWS - 1) >>> PAGE_BITS; page <= (size + count - 1) >>> PAGE_BITS; page++) {
            pages = page < pages.length ? pages : Arrays.copyOf(pages, 2 * page + 1);
            pages[page] = new int[PAGE_ROWS * width];
        }
        for (int column = 0; column < values.length; column++) {
            DistinctValues some = values[column];
            long[] words =
                    (some == null ? rows.column(column) : some.numbers(rows.column(column), count, true)).words(count);
            put(words, count, starts[column], 0);
            if (starts[column + 1] - starts[column] > 1) {
                put(words, count, starts[column] + 1, Integer.SIZE);
            }
        }
        size += count;
    }

    private void put(long[] words, int count, int start, int shift) {
        for (int row = 0; row < count; row++) {
            int place = size + row;
            pages[place >>> PAGE_BITS][(place & (PAGE_ROWS - 1)) * width + start] = (int) (words[row] >> shift);
        }
    }

    /** How many of its rows may be worked on at a time. */
    public int rowsAtATime() {
        long longest = 1;
        for (DistinctValues some : values) {
            longest += some == null ? 0 : some.pool().longest();
        }
        return Batch.rowsAtATime(longest);
    }

    /** Gives the rows at so many places. */
    public void take(int[] places, int count, Batch into) {
        for (int column = 0; column < values.length; column++) {
            DistinctValues some = values[column];
            into.column(column).use(some == null ? null : some.pool());
            if (starts[column + 1] - starts[column] > 1) {
                takeLongs(places, count, starts[column], into.column(column).open(count));
            } else {
                takeInts(places, count, starts[column], into.column(column).open(count));
            }
        }
        into.size(count);
        into.settle();
    }

    private void takeInts(int[] places, int count, int start, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = pages[places[row] >>> PAGE_BITS][(places[row] & (PAGE_ROWS - 1)) * width + start];
        }
    }

    private void takeLongs(int[] places, int count, int start, long[] into) {
        for (int row = 0; row < count; row++) {
            int[] page = pages[places[row] >>> PAGE_BITS];
            int at = (places[row] & (PAGE_ROWS - 1)) * width + start;
            into[row] = (page[at] & 0xFFFFFFFFL) | ((long) page[at + 1] << Integer.SIZE);
        }
    }
}
