package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the columnar blocks of {@link BatchSerde}. A shuffle with many reducers has small blocks, so adjacent ones are read into one
 * batch, and operators pay their cost per batch less often. Confined to the task's thread.
 */
final class BlockDecoder {

    /** No block is added to a batch that it would make longer than this, in serialised bytes. */
    private static final int MAX_JOINED_BYTES = 1 << 17;

    private static final int MAX_BLOCKS = 64;

    private final ByteReader block = new ByteReader();
    private final Vector lengths = new Vector();

    /** The offset of the next column in each block. */
    private final int[] cursors = new int[MAX_BLOCKS];

    /** The first row of each block in the batch, followed by the number of rows. */
    private final int[] firstRows = new int[MAX_BLOCKS + 1];

    private int blocks;
    private byte[] bytes = {};
    private int end;

    /** Replaces the rows of a batch with a block whose row count has been read, and with the small blocks that follow it. */
    void read(ByteReader in, int rows, Batch into) {
        bytes = in.array();
        end = in.position() + in.remaining();
        in.skip(findBlocks(in.position(), rows, into));
        for (int column = 0; column < into.columns(); column++) {
            readColumn(into.column(column), into.isEncoded(column) ? newDictionary(into, column) : null);
        }
        into.size(firstRows[blocks]);
    }

    /** Chooses the blocks of the batch, and returns their length. */
    private int findBlocks(int start, int firstCount, Batch like) {
        blocks = 0;
        seek(start);
        int length = 0;
        long longestRow = 1;
        int rows = firstCount;
        do {
            cursors[blocks] = block.position();
            longestRow = Math.max(longestRow, skipBlock(rows, like));
            int total = firstRows[blocks] + rows;
            if (blocks > 0
                    && (block.position() - start > MAX_JOINED_BYTES
                            || total > Math.min(Batch.rowsAtATime(longestRow), Batch.maxRows(like.columns())))) {
                break;
            }
            length = block.position() - start;
            firstRows[++blocks] = total;
            rows = block.remaining() == 0 || length >= MAX_JOINED_BYTES ? 0 : block.readVarInt();
        } while (rows >= BatchSerde.MIN_COLUMNAR_ROWS && blocks < MAX_BLOCKS);
        return length;
    }

    private void seek(int offset) {
        block.reset(bytes, offset, end - offset);
    }

    /** Skips a block, and returns an upper bound of the length of the dictionary values in one row. */
    private long skipBlock(int rows, Batch like) {
        long longestRow = 1;
        for (int column = 0; column < like.columns(); column++) {
            int entries = 0;
            if (like.isEncoded(column)) {
                entries = block.readVarInt();
                long longest = skipNumbers(entries);
                int length = block.readInt();
                block.skip(length);
                longestRow += Math.min(longest, length);
            }
            if (entries < rows) {
                skipNumbers(rows);
            }
        }
        block.skip(Long.BYTES);
        return longestRow;
    }

    /** Skips numbers. If they are lengths, the result is an upper bound of them. */
    private long skipNumbers(int count) {
        int width = block.readByte();
        int shift = block.readByte();
        long low = block.readVarLong();
        block.skip(width * count);
        return low + (((1L << (Byte.SIZE * width)) - 1) << shift);
    }

    /** Returns a dictionary with room for the entries of the next column of all blocks. */
    private Dictionary newDictionary(Batch into, int column) {
        int entries = 0;
        int length = 0;
        for (int i = 0; i < blocks; i++) {
            seek(cursors[i]);
            int count = block.readVarInt();
            skipNumbers(count);
            entries += count;
            length += block.readInt();
        }
        int rows = firstRows[blocks];
        return into.column(column).newDictionary(into.codecOf(column), entries, length, entries > rows - rows / 4);
    }

    private void readColumn(Vector into, @Nullable Dictionary dictionary) {
        if (dictionary != null) {
            into.own(dictionary);
        }
        for (int i = 0; i < blocks; i++) {
            seek(cursors[i]);
            int entries = dictionary == null ? 0 : block.readVarInt();
            int idOffset = dictionary == null ? 0 : readEntries(dictionary, entries);
            if (entries < firstRows[i + 1] - firstRows[i]) {
                readNumbers(into, firstRows[i], firstRows[i + 1], idOffset);
            } else {
                ascend(open(into, firstRows[i], firstRows[i + 1]), firstRows[i], firstRows[i + 1], idOffset + 1);
            }
            cursors[i] = block.position();
        }
    }

    /** Adds the entries of a block to a dictionary, and returns by how much their ids are larger there. */
    private int readEntries(Dictionary into, int count) {
        int idOffset = into.size() - 1;
        readNumbers(lengths, 0, count, 0);
        into.read(block, block.readInt(), lengths.words(count), count);
        if (count == 1 && idOffset == 1 && into.isEqual(1, into, 2)) {
            into.removeLast(); // so that a column with one value stays constant
            return 0;
        }
        return idOffset;
    }

    /** Appends the rows {@code from..to} to a vector, adding an offset to all words but 0. */
    private void readNumbers(Vector into, int from, int to, int idOffset) {
        int width = block.readByte();
        int shift = block.readByte();
        long low = block.readVarLong();
        if (width == 0 && (from == 0 || (idOffset == 0 && into.isConstant() && into.get(0) == low))) {
            into.fill(low);
            return;
        }
        long[] words = open(into, from, to);
        if (width == 0) {
            Arrays.fill(words, from, to, low);
        } else {
            unpack(bytes, block.skip(width * (to - from)), width, shift, low, words, from, to);
        }
        if (idOffset > 0) {
            offsetIds(words, from, to, idOffset);
        }
    }

    /** Returns the words of a vector that has {@code from} rows, with room for {@code to}. */
    private static long[] open(Vector vector, int from, int to) {
        if (from > 0) {
            vector.words(from); // expands a constant
        }
        return vector.open(to);
    }

    private static void ascend(long[] ids, int from, int to, int first) {
        for (int row = from; row < to; row++) {
            ids[row] = (long) first + row - from;
        }
    }

    private static void unpack(byte[] bytes, int start, int width, int shift, long low, long[] into, int from, int to) {
        long mask = -1L >>> (Long.SIZE - Byte.SIZE * width);
        for (int row = from, at = start; row < to; row++, at += width) {
            into[row] = low + ((Words.get(bytes, at) & mask) << shift);
        }
    }

    private static void offsetIds(long[] ids, int from, int to, int idOffset) {
        for (int row = from; row < to; row++) {
            ids[row] += ids[row] == 0 ? 0 : idOffset;
        }
    }
}
