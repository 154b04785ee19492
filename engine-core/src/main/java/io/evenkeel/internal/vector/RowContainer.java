package io.evenkeel.internal.vector;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Rows in memory that are read in random order. The words of a row are adjacent, so reading it costs one cache miss. Equal
 * encoded values are stored once, unless most values of their column are distinct. It does not reserve memory: the owner
 * asks for {@link #bytes} before it adds rows. Confined to the task's thread.
 */
public final class RowContainer {

    private static final int PAGE_BITS = 12;
    private static final int PAGE_ROWS = 1 << PAGE_BITS;

    /** The number of rows from which a column is no longer hashed if more than three in four values are distinct. */
    private static final int SAMPLE_ROWS = 1 << 16;

    /** The offset of each column in a row, in ints, followed by the width of a row. */
    private final int[] starts;

    private final int width;

    /** By column; null for numbers. An index is also null once it is no longer used. */
    private final @Nullable Dictionary[] dictionaries;

    private final @Nullable DistinctValues[] indexes;
    private long[] ids = {};

    /** The first page grows; later ones have their full size at once. */
    private int[][] pages = {{}};

    private int size;

    /** Creates a container for rows of the same type as a batch. */
    public RowContainer(Batch like) {
        this.starts = new int[like.columns() + 1];
        this.dictionaries = new Dictionary[like.columns()];
        this.indexes = new DistinctValues[like.columns()];
        for (int column = 0; column < indexes.length; column++) {
            PrimitiveKind kind = like.kind(column);
            if (kind == null) {
                DistinctValues index = new DistinctValues(like.codecOf(column));
                indexes[column] = index;
                dictionaries[column] = index.dictionary();
            }
            starts[column + 1] = starts[column] + (kind != null && kind.width() > Integer.BYTES ? 2 : 1);
        }
        this.width = starts[indexes.length];
    }

    /** Returns a bound for its memory after these rows are added. Dictionaries grow by doubling. */
    public long bytes(Batch more) {
        long rows = (long) size + more.size();
        long bytes = (rows + Math.min(rows, PAGE_ROWS)) * width * Integer.BYTES;
        for (int column = 0; column < indexes.length; column++) {
            Dictionary values = dictionaries[column];
            DistinctValues index = indexes[column];
            if (values != null) {
                long added = (long) more.size() * more.column(column).longestValue();
                bytes += 2 * ((index == null ? values.bytes() : index.bytes()) + added);
            }
        }
        return bytes;
    }

    public void add(Batch rows) {
        int count = rows.size();
        grow(size + count);
        for (int column = 0; column < indexes.length; column++) {
            long[] words = wordsOf(column, rows.column(column), count);
            put(words, count, starts[column], 0);
            if (starts[column + 1] - starts[column] > 1) {
                put(words, count, starts[column] + 1, Integer.SIZE);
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
            pages[page] = new int[PAGE_ROWS * width];
        }
    }

    /** Returns the words to store for a column, and copies the values behind its ids. */
    private long[] wordsOf(int column, Vector source, int count) {
        Dictionary values = dictionaries[column];
        if (values == null) {
            return source.words(count);
        } else if (size >= SAMPLE_ROWS && values.size() > size - size / 4) {
            indexes[column] = null;
        }
        DistinctValues index = indexes[column];
        if (index != null) {
            return index.ids(source, count, true).words(count);
        }
        ids = ids.length < count ? new long[count] : ids;
        Dictionary from = source.dictionary();
        for (int row = 0; row < count; row++) {
            int id = (int) source.get(row);
            ids[row] = id == 0 ? 0 : values.add(from, id);
        }
        return ids;
    }

    private void put(long[] words, int count, int start, int shift) {
        for (int row = 0; row < count; row++) {
            int position = size + row;
            pages[position >>> PAGE_BITS][(position & (PAGE_ROWS - 1)) * width + start] = (int) (words[row] >> shift);
        }
    }

    /** Returns how many of its rows a batch may have. */
    public int rowsAtATime() {
        long longest = 1;
        for (Dictionary values : dictionaries) {
            longest += values == null ? 0 : values.longest();
        }
        return Batch.rowsAtATime(longest);
    }

    /** Replaces the rows of a batch with those at the given positions. */
    public void take(int[] positions, int count, Batch into) {
        for (int column = 0; column < indexes.length; column++) {
            into.column(column).use(dictionaries[column]);
            if (starts[column + 1] - starts[column] > 1) {
                takeLongs(positions, count, starts[column], into.column(column).open(count));
            } else {
                takeInts(positions, count, starts[column], into.column(column).open(count));
            }
        }
        into.size(count);
        into.settle();
    }

    private void takeInts(int[] positions, int count, int start, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = pages[positions[row] >>> PAGE_BITS][(positions[row] & (PAGE_ROWS - 1)) * width + start];
        }
    }

    private void takeLongs(int[] positions, int count, int start, long[] into) {
        for (int row = 0; row < count; row++) {
            int[] page = pages[positions[row] >>> PAGE_BITS];
            int at = (positions[row] & (PAGE_ROWS - 1)) * width + start;
            into[row] = (page[at] & 0xFFFFFFFFL) | ((long) page[at + 1] << Integer.SIZE);
        }
    }
}
