package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import java.io.IOException;

/**
 * The format of batches in shuffle files, spills and serialised caches. Words are stored as distances from the smallest, in
 * as few bytes as these need, and each dictionary entry is stored once per block. Confined to the task's thread.
 *
 * <pre>
 * block:    column ... | 8 bytes of padding, so that numbers are read as whole words
 * column:   numbers, or for dictionary ids:
 *           entry count (varint) | entry lengths (numbers) | their sum (4) | entry bytes | ids (numbers), 0 for null
 *           the ids are omitted if there are as many entries as rows, because they are then 1, 2, 3 and so on
 * numbers:  width, 0 to 8 | shift | minimum (varlong) | per row (word - minimum) >>> shift, little-endian, in that width
 * </pre>
 */
public final class BatchSerde {

    static final int MIN_COLUMNAR_ROWS = 16;

    /** The entries of a dictionary up to this length are in the CPU cache, and need no prefetching. */
    private static final int MAX_CACHED_BYTES = 2 * BatchBuilder.MAX_BYTES;

    /** Blocks with less than one in this many of the rows touch too few cache lines to pay for prefetching whole columns. */
    private static final int MAX_ROWS_PER_WRITTEN = 4;

    private final BlockDecoder decoder = new BlockDecoder();
    private final Vector picked = new Vector();
    private final Vector lengths = new Vector();

    /** The id in the block of each dictionary entry; all 0 between two columns. */
    private int[] inBlock = {};

    /** The dictionary id of each entry in the block. */
    private final Vector inDictionary = new Vector();

    @SuppressWarnings("UnusedVariable") // written so that the JIT does not drop the loads that prefetch
    private int prefetched;

    /** The columns of several blocks, ordered by column and then by block, and the offset at which each starts. */
    private final ByteWriter columns = new ByteWriter(0);

    private int[] columnStarts = {};

    /** Whether the dictionary of the current column has been prefetched as a whole. */
    private boolean isCached;

    private long least;
    private long most;

    /**
     * Appends the rows at {@code positions[from..to)} as a self-delimiting batch: the row count (varint), then the columns, or the
     * encoded rows if there are too few to pay for the column headers.
     */
    public void serialize(Batch rows, int[] positions, int from, int to, ByteWriter out) {
        out.writeVarInt(to - from);
        if (to - from >= MIN_COLUMNAR_ROWS) {
            for (int column = 0; column < rows.columns(); column++) {
                writeColumn(rows, column, positions, from, to, out);
            }
            out.writeLong(0);
        } else {
            for (int i = from; i < to; i++) {
                rows.write(positions[i], out);
            }
        }
    }

    /** Receives the serialised batch with an index. The bytes are valid until it returns. */
    @FunctionalInterface
    interface BlockTarget {
        void write(int block, ByteWriter serialized) throws IOException;
    }

    /**
     * Gives the same results as {@link #serialize} for each of the blocks from {@code first} up to {@code end}. It writes one column
     * of all blocks before the next, so that the column stays in the CPU cache while its rows are gathered.
     *
     * @param bounds the index in {@code positions} at which each block starts, followed by the end of the last
     */
    void serializeAll(Batch rows, int[] positions, int[] bounds, int first, int end, ByteWriter out, BlockTarget target)
            throws IOException {
        int columnar = end - first > 1 ? writeColumns(rows, positions, bounds, first, end) : 0;
        int next = 0;
        for (int block = first; block < end; block++) {
            out.reset();
            if (columnar == 0 || !isColumnar(bounds, block)) {
                serialize(rows, positions, bounds[block], bounds[block + 1], out);
            } else {
                out.writeVarInt(bounds[block + 1] - bounds[block]);
                for (int column = 0, at = next++; column < rows.columns(); column++, at += columnar) {
                    out.writeBytes(columns.array(), columnStarts[at], columnStarts[at + 1] - columnStarts[at]);
                }
                out.writeLong(0);
            }
            target.write(block, out);
        }
    }

    private static boolean isColumnar(int[] bounds, int block) {
        return bounds[block + 1] - bounds[block] >= MIN_COLUMNAR_ROWS;
    }

    /** Fills {@link #columns} for the blocks that are not stored row by row, and returns their number. */
    private int writeColumns(Batch rows, int[] positions, int[] bounds, int first, int end) {
        int columnar = 0;
        for (int block = first; block < end; block++) {
            columnar += isColumnar(bounds, block) ? 1 : 0;
        }
        if (columnStarts.length <= columnar * rows.columns()) {
            columnStarts = new int[columnar * rows.columns() + 1];
        }
        columns.reset();
        boolean prefetches = columnar > 0 && bounds[end] - bounds[first] >= rows.size() / MAX_ROWS_PER_WRITTEN;
        int written = 0;
        for (int column = 0; column < rows.columns(); column++) {
            isCached = prefetches && rows.column(column).prefetchAll(rows.size());
            for (int block = first; block < end; block++) {
                if (isColumnar(bounds, block)) {
                    writeColumn(rows, column, positions, bounds[block], bounds[block + 1], columns);
                    columnStarts[++written] = columns.position();
                }
            }
        }
        isCached = false;
        return columnar;
    }

    /** Replaces the rows of a batch with the one batch that a buffer holds. */
    public void deserialize(ByteWriter serialized, Batch into) {
        ByteReader in = new ByteReader();
        in.reset(serialized.array(), 0, serialized.position());
        deserialize(in, into);
    }

    /** Replaces the rows of a batch with the next serialised one. Small batches that follow each other are read as one. */
    public void deserialize(ByteReader in, Batch into) {
        int count = in.readVarInt();
        if (count >= MIN_COLUMNAR_ROWS) {
            decoder.read(in, count, into);
            return;
        }
        int start = in.position();
        into.size(0);
        while (true) {
            for (int row = 0; row < count; row++) {
                into.read(in);
            }
            count = in.remaining() == 0 ? -1 : in.array()[in.position()]; // a small count is one byte
            if (count < 0
                    || count >= MIN_COLUMNAR_ROWS
                    || into.size() + count > Batch.maxRows(into.columns())
                    || in.position() - start > Batch.MAX_BYTES) {
                into.settle();
                return;
            }
            in.skip(1);
        }
    }

    private void writeColumn(Batch rows, int column, int[] positions, int from, int to, ByteWriter out) {
        picked.pick(rows.column(column), positions, from, to);
        int count = picked.isConstant() ? 1 : to - from;
        long[] words = picked.words(count);
        int entries = rows.isEncoded(column) ? writeValues(picked.dictionary(), words, count, out) : 0;
        if (entries < to - from) {
            writeNumbers(words, count, out);
        }
    }

    /**
     * Writes the entries that the rows use, and returns their number. Unless each of several rows has its own entry, it replaces
     * their ids with those in the block.
     */
    private int writeValues(Dictionary dictionary, long[] ids, int count, ByteWriter out) {
        boolean areDistinct = count > 1 && ascendFromOne(ids, count);
        long[] used = areDistinct ? ids : inDictionary.open(count);
        int values = areDistinct ? count : renumber(dictionary, ids, count, used);
        long[] lengthsOfValues = lengths.open(values);
        int length = measure(dictionary, used, values, lengthsOfValues);
        out.writeVarInt(values);
        writeNumbers(lengthsOfValues, values, out);
        out.writeInt(length);
        int start = out.skip(length);
        copy(dictionary, used, values, out.array(), start);
        return values;
    }

    /** Returns whether the ids ascend strictly and none is null. */
    private static boolean ascendFromOne(long[] ids, int count) {
        long previous = 0;
        int row = 0;
        while (row < count && ids[row] > previous) {
            previous = ids[row++];
        }
        return row == count;
    }

    private int renumber(Dictionary dictionary, long[] numbers, int count, long[] used) {
        if (inBlock.length < dictionary.size()) {
            inBlock = new int[dictionary.size() + dictionary.size() / 2];
        }
        int[] known = inBlock;
        int values = 0;
        for (int row = 0; row < count; row++) {
            int number = (int) numbers[row];
            if (known[number] == 0 && number != 0) {
                used[values++] = number;
                known[number] = values;
            }
            numbers[row] = known[number];
        }
        for (int i = 0; i < values; i++) {
            known[(int) used[i]] = 0;
        }
        return values;
    }

    private static int measure(Dictionary dictionary, long[] used, int values, long[] into) {
        int total = 0;
        for (int i = 0; i < values; i++) {
            int length = dictionary.length((int) used[i]);
            into[i] = length;
            total += length;
        }
        return total;
    }

    private void copy(Dictionary dictionary, long[] used, int values, byte[] into, int start) {
        int at = start;
        for (int from = 0; from < values; from += Dictionary.PREFETCHED) {
            int to = Math.min(values, from + Dictionary.PREFETCHED);
            if (!isCached && dictionary.length() > MAX_CACHED_BYTES) {
                prefetched = dictionary.prefetch(used, from, to);
            }
            at = dictionary.append(used, from, to, into, at);
        }
    }

    private void writeNumbers(long[] words, int count, ByteWriter out) {
        int shift = Long.numberOfTrailingZeros(findBounds(words, count)) % Long.SIZE;
        int width = (Long.SIZE - Long.numberOfLeadingZeros((most - least) >>> shift) + Byte.SIZE - 1) / Byte.SIZE;
        out.writeByte(width);
        out.writeByte(shift);
        out.writeVarLong(least);
        if (width > 0) {
            int start = out.skip(width * count + Long.BYTES);
            pack(words, count, shift, out.array(), start, width);
            out.truncate(start + width * count);
        }
    }

    /** Finds the smallest and the largest word, and returns the bits in which the words differ. */
    private long findBounds(long[] words, int count) {
        long first = count == 0 ? 0 : words[0];
        long low = first;
        long high = first;
        long differing = 0;
        for (int row = 0; row < count; row++) {
            long word = words[row];
            low = Math.min(low, word);
            high = Math.max(high, word);
            differing |= word ^ first;
        }
        least = low;
        most = high;
        return differing;
    }

    private void pack(long[] words, int count, int shift, byte[] into, int start, int width) {
        long low = least;
        for (int row = 0; row < count; row++) {
            Words.set(into, start + row * width, (words[row] - low) >>> shift);
        }
    }
}
