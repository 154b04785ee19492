package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rows in memory that are read in any order. The fixed-width part of a row is contiguous, so reading it costs one cache miss;
 * variable-width values are in a {@link StoredValues} per column. Both are stored in pages that are not copied as the container grows.
 *
 * <p>It reserves no memory: the owner asks for {@link #bytes} before it adds rows. Confined to the task's thread.
 */
public final class RowContainer {

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int PAGE_BITS = 12;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;

    /** Rows are read in groups that stay in the first-level cache from their first column to their last. */
    private static final int GROUP_ROWS = 128;

    /** The offset of each column in a row, in bytes, followed by the width of a row. */
    private final int[] starts;

    private final int width;

    /** By column; null for numbers. */
    private final @Nullable StoredValues[] values;

    /** The first page grows; later ones have their full size at once. */
    private byte[][] pages = {{}};

    private final IntFunction<byte[]> allocator;

    private int size;

    /**
     * @param allocator returns a page of a given length, with any content
     * @param maxPageBytes the limit of that length for pages of variable-width values
     */
    public RowContainer(RowType rowType, IntFunction<byte[]> allocator, int maxPageBytes) {
        Batch like = new Batch(rowType);
        this.starts = new int[like.columns() + 1];
        this.values = new StoredValues[like.columns()];
        for (int column = 0; column < values.length; column++) {
            PrimitiveKind kind = like.kind(column);
            values[column] = kind == null ? new StoredValues(like.codecOf(column), allocator, maxPageBytes) : null;
            starts[column + 1] =
                    starts[column] + (kind == null || kind.width() > Integer.BYTES ? Long.BYTES : Integer.BYTES);
        }
        this.allocator = allocator;
        this.width = starts[values.length];
    }

    /** Returns an estimate of the memory after adding these rows. */
    public long bytes(Batch more) {
        long rows = (long) size + more.size();
        long bytes = (rows + Math.min(rows, PAGE_ROWS)) * width;
        for (int column = 0; column < values.length; column++) {
            StoredValues stored = values[column];
            bytes += stored == null ? 0 : stored.bytes(more.column(column), more.size());
        }
        return bytes;
    }

    /** Appends a copy of some rows. */
    public void add(Batch rows) {
        int count = rows.size();
        grow(size + count);
        for (int column = 0; column < values.length; column++) {
            StoredValues stored = values[column];
            Vector vector = rows.column(column);
            long[] words = stored == null ? vector.words(count) : stored.add(vector, count);
            for (int from = 0; from < count; ) {
                int position = size + from;
                int to = Math.min(count, from + PAGE_ROWS - (position & (PAGE_ROWS - 1)));
                put(words, from, to, pages[position >>> PAGE_BITS], offset(position) + starts[column], isLong(column));
                from = to;
            }
        }
        size += count;
    }

    private void grow(int rows) {
        if (pages[0].length < Math.min(rows, PAGE_ROWS) * width) {
            pages[0] = Arrays.copyOf(pages[0], Math.min(2 * Math.min(rows, PAGE_ROWS), PAGE_ROWS) * width);
        }
        for (int page = Math.max(1, (size + PAGE_ROWS - 1) >>> PAGE_BITS); page <= (rows - 1) >> PAGE_BITS; page++) {
            pages = page < pages.length ? pages : Arrays.copyOf(pages, 2 * page + 1);
            pages[page] = allocator.apply(PAGE_ROWS * width);
        }
    }

    private boolean isLong(int column) {
        return starts[column + 1] - starts[column] == Long.BYTES;
    }

    private int offset(int position) {
        return (position & (PAGE_ROWS - 1)) * width;
    }

    private void put(long[] words, int from, int to, byte[] page, int start, boolean isLong) {
        for (int row = from, at = start; row < to; row++, at += width) {
            if (isLong) {
                Words.set(page, at, words[row]);
            } else {
                INT.set(page, at, (int) words[row]);
            }
        }
    }

    /** Returns the number of rows that one batch may hold, given the longest values. */
    public int rowsAtATime() {
        long longest = 1;
        for (StoredValues stored : values) {
            longest += stored == null ? 0 : stored.longest();
        }
        return Batch.rowsAtATime(longest);
    }

    /** Replaces the rows of a batch with those at the given positions. The batch does not refer to any page afterwards. */
    public void take(int[] positions, int count, Batch into) {
        int from = 0;
        do {
            int to = Math.min(count, from + GROUP_ROWS);
            for (int column = 0; column < values.length; column++) {
                long[] words = into.column(column).open(count);
                if (isLong(column)) {
                    takeLongs(positions, from, to, starts[column], words);
                } else {
                    takeInts(positions, from, to, starts[column], words);
                }
            }
            from = to;
        } while (from < count);
        for (int column = 0; column < values.length; column++) {
            StoredValues stored = values[column];
            if (stored != null) {
                stored.resolve(into.column(column), count);
            }
        }
        into.size(count);
        into.settle();
    }

    private void takeInts(int[] positions, int from, int to, int start, long[] into) {
        for (int row = from; row < to; row++) {
            into[row] = (int) INT.get(pages[positions[row] >>> PAGE_BITS], offset(positions[row]) + start);
        }
    }

    private void takeLongs(int[] positions, int from, int to, int start, long[] into) {
        for (int row = from; row < to; row++) {
            into[row] = Words.get(pages[positions[row] >>> PAGE_BITS], offset(positions[row]) + start);
        }
    }
}
