package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rows in memory that are read in any order. The fixed-width part of a row is contiguous, so reading it costs one cache miss;
 * variable-width values are in a {@link StoredValues} per column. Both are stored in pages that are not copied as the container grows.
 *
 * <p>A column takes no memory as long as it is constant, as pruned columns and most null flags are. The columns that stop being
 * constant in the same batch form a {@link Stripe}. Usually the first batch creates the only one.
 *
 * <p>It reserves no memory: the owner asks for {@link #bytes} before it adds rows. Confined to the task's thread.
 */
public final class RowContainer {

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int PAGE_BITS = 12;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;

    /** Rows are read in groups that stay in the first-level cache from their first column to their last. */
    private static final int GROUP_ROWS = 128;

    private final Column[] columns;
    private final List<Stripe> stripes = new ArrayList<>();
    private final IntFunction<byte[]> allocator;

    private int size;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    private static final class Column {

        /** Null for numbers. */
        final @Nullable StoredValues values;

        /** The bytes of a word. */
        final int width;

        /** Null while all rows have the word {@link #constant}. */
        @Nullable
        Stripe stripe;

        long constant;

        /** The offset in a row of the stripe. */
        int start;

        Column(@Nullable StoredValues values, int width) {
            this.values = values;
            this.width = width;
        }
    }

    /**
     * @param allocator returns a page of a given length, with any content
     * @param maxPageBytes the limit of that length for pages of variable-width values
     */
    public RowContainer(RowType rowType, IntFunction<byte[]> allocator, int maxPageBytes) {
        Batch like = new Batch(rowType);
        this.allocator = allocator;
        this.columns = new Column[like.columns()];
        for (int i = 0; i < columns.length; i++) {
            PrimitiveKind kind = like.kind(i);
            columns[i] = kind == null
                    ? new Column(new StoredValues(like.codecOf(i), allocator, maxPageBytes), Long.BYTES)
                    : new Column(null, Math.max(kind.width(), Integer.BYTES));
        }
    }

    /** Returns an estimate of the memory after adding these rows. */
    public long bytes(Batch more) {
        long rows = (long) size + more.size();
        long bytes = 0;
        for (int i = 0; i < columns.length; i++) {
            Column column = columns[i];
            if (!staysConstant(column, more.column(i))) {
                bytes += (rows + Math.min(rows, PAGE_ROWS)) * column.width;
                bytes += column.values == null ? 0 : column.values.bytes(more.column(i), more.size());
            }
        }
        return bytes;
    }

    /** Of dictionary ids, only null means the same in every batch. */
    private boolean staysConstant(Column column, Vector more) {
        return column.stripe == null
                && more.isConstant()
                && (more.get(0) == column.constant || (size == 0 && column.values == null));
    }

    /** Appends a copy of some rows. */
    public void add(Batch rows) {
        int count = rows.size();
        if (count == 0) {
            return;
        }
        addStripe(rows);
        stripes.forEach(stripe -> stripe.grow(size + count));
        for (int i = 0; i < columns.length; i++) {
            Column column = columns[i];
            Vector vector = rows.column(i);
            if (column.stripe == null) {
                column.constant = vector.get(0);
            } else {
                long[] words = column.values == null ? vector.words(count) : column.values.add(vector, count);
                column.stripe.put(column, words, size, count);
            }
        }
        size += count;
    }

    /** Starts to store the columns that some rows make vary, and writes their constants for the earlier rows. */
    private void addStripe(Batch rows) {
        List<Column> varying = new ArrayList<>();
        int width = 0;
        for (int i = 0; i < columns.length; i++) {
            if (columns[i].stripe == null && !staysConstant(columns[i], rows.column(i))) {
                varying.add(columns[i]);
                columns[i].start = width;
                width += columns[i].width;
            }
        }
        if (varying.isEmpty()) {
            return;
        }
        Stripe stripe = new Stripe(width);
        stripe.grow(size);
        stripes.add(stripe);
        long[] words = new long[Math.min(size, PAGE_ROWS)];
        for (Column column : varying) {
            column.stripe = stripe;
            Arrays.fill(words, column.constant);
            for (int position = 0; position < size; position += PAGE_ROWS) {
                stripe.put(column, words, position, Math.min(PAGE_ROWS, size - position));
            }
        }
    }

    /** Returns the number of rows that one batch may hold, given the longest values. */
    public int rowsAtATime() {
        long longest = 1;
        for (Column column : columns) {
            longest += column.values == null ? 0 : column.values.longest();
        }
        return Math.min(Batch.rowsAtATime(longest), Batch.maxRows(columns.length));
    }

    /** Replaces the rows of a batch with those at the given positions. The batch does not refer to any page afterwards. */
    public void take(int[] positions, int count, Batch into) {
        for (int from = 0; from < count; from += GROUP_ROWS) {
            int to = Math.min(count, from + GROUP_ROWS);
            for (int i = 0; i < stripes.size(); i++) {
                prefetched = stripes.get(i).prefetch(positions, from, to);
            }
            for (int i = 0; i < columns.length; i++) {
                Column column = columns[i];
                if (column.stripe != null && column.width == Long.BYTES) {
                    column.stripe.takeLongs(
                            positions, from, to, column.start, into.column(i).open(count));
                } else if (column.stripe != null) {
                    column.stripe.takeInts(
                            positions, from, to, column.start, into.column(i).open(count));
                }
            }
        }
        for (int i = 0; i < columns.length; i++) {
            Column column = columns[i];
            if (column.stripe == null) {
                into.column(i).fill(column.constant);
                into.column(i).use(null);
            } else if (column.values != null) {
                column.values.resolve(into.column(i), count);
            }
        }
        into.size(count);
        into.settle();
    }

    /** The words of some columns, row by row. */
    private final class Stripe {

        private final int width;

        /** The first page grows; later ones have their full size at once. */
        private byte[][] pages = {{}};

        private int pageCount = 1;

        Stripe(int width) {
            this.width = width;
        }

        void grow(int rows) {
            if (pages[0].length < Math.min(rows, PAGE_ROWS) * width) {
                pages[0] = Arrays.copyOf(pages[0], Math.min(2 * Math.min(rows, PAGE_ROWS), PAGE_ROWS) * width);
            }
            for (; pageCount <= (rows - 1) >> PAGE_BITS; pageCount++) {
                pages = pageCount < pages.length ? pages : Arrays.copyOf(pages, 2 * pageCount + 1);
                pages[pageCount] = allocator.apply(PAGE_ROWS * width);
            }
        }

        private int offset(int position) {
            return (position & (PAGE_ROWS - 1)) * width;
        }

        /** Writes the words of a column for the rows from a position on. */
        void put(Column column, long[] words, int first, int count) {
            for (int from = 0; from < count; ) {
                int position = first + from;
                int to = Math.min(count, from + PAGE_ROWS - (position & (PAGE_ROWS - 1)));
                put(words, from, to, pages[position >>> PAGE_BITS], offset(position) + column.start, column.width);
                from = to;
            }
        }

        private void put(long[] words, int from, int to, byte[] page, int start, int wordBytes) {
            for (int row = from, at = start; row < to; row++, at += width) {
                if (wordBytes == Long.BYTES) {
                    Words.set(page, at, words[row]);
                } else {
                    INT.set(page, at, (int) words[row]);
                }
            }
        }

        /** Loads both ends of some rows, which may be in two cache lines. The result is meaningless. */
        int prefetch(int[] positions, int from, int to) {
            int sum = 0;
            for (int row = from; row < to; row++) {
                byte[] page = pages[positions[row] >>> PAGE_BITS];
                int at = offset(positions[row]);
                sum += page[at] + page[at + width - 1];
            }
            return sum;
        }

        void takeInts(int[] positions, int from, int to, int start, long[] into) {
            for (int row = from; row < to; row++) {
                into[row] = (int) INT.get(pages[positions[row] >>> PAGE_BITS], offset(positions[row]) + start);
            }
        }

        void takeLongs(int[] positions, int from, int to, int start, long[] into) {
            for (int row = from; row < to; row++) {
                into[row] = Words.get(pages[positions[row] >>> PAGE_BITS], offset(positions[row]) + start);
            }
        }
    }
}
