package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The variable-width values of one column of stored rows, each identified by a word. Values that repeat are stored
 * once, in a dictionary of limited size. All others are copied into pages, which are never moved.
 *
 * <pre>
 * word:  a dictionary id, or  1 | page (21 bits) | offset (21 bits) | length (21 bits; all ones for a page of its own)
 * </pre>
 *
 * Confined to the task's thread.
 */
public final class StoredValues {

    private static final int FIELD_BITS = 21;
    private static final int FIELD_MASK = (1 << FIELD_BITS) - 1;

    /** Every page has more than an eighth of this, so the pages of 2 GB can be addressed. */
    private static final int MIN_PAGE_BYTES = 1 << 13;

    private static final int MAX_PAGE_BYTES = 1 << 20;

    /** The dictionary takes no more batches beyond this size, at which a lookup costs more than a copy. */
    private static final long MAX_DICTIONARY_BYTES = 1 << 22;

    private final Codec<Object> codec;
    private final IntFunction<byte[]> allocator;
    private final int maxPageBytes;
    private final DistinctValues repeated;

    private byte[][] pages = {};
    private int pageCount;
    private long pageBytes;
    private long appended;

    /** The page that is being filled, and its free range. */
    private int current;

    private int used;
    private int capacity;

    private int longest;
    private long[] words = {};

    @SuppressWarnings("UnusedVariable") // written so that the prefetching loads are not eliminated
    private int prefetched;

    public StoredValues(Codec<Object> codec, IntFunction<byte[]> allocator, int maxPageBytes) {
        this.codec = codec;
        this.allocator = allocator;
        this.maxPageBytes = Math.max(MIN_PAGE_BYTES, Math.min(maxPageBytes, MAX_PAGE_BYTES));
        this.repeated = new DistinctValues(codec);
    }

    /** Returns the length of the longest value. */
    public int longest() {
        return longest;
    }

    /** Returns the number of values that take up memory. */
    public long count() {
        return appended + repeated.dictionary().size() - 1;
    }

    /** Returns an estimate of the memory. The dictionary grows by doubling. */
    public long bytes() {
        return pageBytes + 2 * repeated.bytes();
    }

    /** Returns the same after adding some rows. */
    long bytes(Vector more, int count) {
        Dictionary source = more.dictionary();
        long bytes = bytes();
        if (isDeduplicated(source)) {
            return bytes + 2 * Math.min((long) count * source.longest(), source.length());
        }
        long[] ids = more.words(count);
        long length = 0;
        for (int row = 0; row < count; row++) {
            length += source.length((int) ids[row]);
        }
        return length <= capacity - used ? bytes : bytes + length + nextPageBytes();
    }

    /** Returns whether a value of a dictionary is stored only once, however often it is added. */
    public boolean isDeduplicated(Dictionary source) {
        return source.size() == 1 || (!source.isFlat() && repeated.bytes() < MAX_DICTIONARY_BYTES);
    }

    /** Copies the values of some rows, and returns their words. The array is valid until the next call. */
    public long[] add(Vector values, int count) {
        Dictionary source = values.dictionary();
        if (isDeduplicated(source)) {
            long[] ids = repeated.ids(values, count, true).words(count);
            longest = Math.max(longest, repeated.dictionary().longest());
            return ids;
        }
        long[] ids = values.words(count);
        words = words.length < count ? new long[count] : words;
        boolean isScattered = !source.isFlat() && source.exceedsCache();
        for (int from = 0; from < count; from += Dictionary.PREFETCHED) {
            int to = Math.min(count, from + Dictionary.PREFETCHED);
            if (isScattered) {
                prefetched = source.prefetch(ids, from, to);
            }
            for (int row = from; row < to; row++) {
                words[row] = ids[row] == 0 ? 0 : append(source, (int) ids[row]);
            }
        }
        return words;
    }

    /** Returns whether a word and an id stand for the same value. Neither may be that of null. */
    public boolean isEqual(long word, Dictionary source, int id) {
        return word < 0
                ? source.isEqual(id, page(word), offset(word), length(word))
                : source.isEqual(id, repeated.dictionary(), (int) word);
    }

    private long append(Dictionary source, int id) {
        int length = source.length(id);
        longest = Math.max(longest, length);
        appended++;
        if (length >= capacity - used) {
            if (length > maxPageBytes / 8) {
                int page = addPage(new byte[length]);
                source.copy(id, pages[page], 0);
                return word(page, 0, FIELD_MASK);
            }
            capacity = Math.max(length + 1, nextPageBytes());
            current = addPage(allocator.apply(capacity));
            used = 0;
        }
        int offset = used;
        used = source.append(id, pages[current], offset);
        return word(current, offset, length);
    }

    private int nextPageBytes() {
        return (int) Math.min(maxPageBytes, Math.max(MIN_PAGE_BYTES, Long.highestOneBit(pageBytes)));
    }

    private int addPage(byte[] page) {
        pages = pageCount < pages.length ? pages : Arrays.copyOf(pages, 2 * pageCount + 1);
        pages[pageCount] = page;
        pageBytes += page.length;
        return pageCount++;
    }

    private static long word(int page, int offset, int length) {
        return Long.MIN_VALUE | (long) page << (2 * FIELD_BITS) | (long) offset << FIELD_BITS | length;
    }

    private byte[] page(long word) {
        return pages[(int) (word >>> (2 * FIELD_BITS)) & FIELD_MASK];
    }

    private static int offset(long word) {
        return (int) (word >>> FIELD_BITS) & FIELD_MASK;
    }

    private int length(long word) {
        int length = (int) word & FIELD_MASK;
        return length == FIELD_MASK ? page(word).length : length;
    }

    /** Turns the words in a vector into dictionary ids. Values in pages are copied into a flat dictionary of the vector. */
    public void resolve(Vector column, int count) {
        long[] ids = column.open(count);
        Dictionary shared = repeated.dictionary();
        long length = 0;
        long signs = 0;
        for (int row = 0; pageCount > 0 && row < count; row++) {
            length += ids[row] < 0 ? length(ids[row]) : shared.length((int) ids[row]);
            signs |= ids[row];
        }
        if (signs >= 0) {
            column.use(shared);
            return;
        }
        Dictionary copies = column.newDictionary(codec, count, Math.toIntExact(length), true);
        for (int from = 0; from < count; from += Dictionary.PREFETCHED) {
            int to = Math.min(count, from + Dictionary.PREFETCHED);
            prefetched = prefetch(ids, from, to);
            copy(ids, from, to, shared, copies);
        }
        column.own(copies);
    }

    /** Loads some values into the CPU cache. The loads are independent, so their cache misses overlap. */
    private int prefetch(long[] ids, int from, int to) {
        int sum = 0;
        for (int row = from; row < to; row++) {
            long word = ids[row];
            if (word < 0) {
                sum += Dictionary.prefetch(page(word), offset(word), length(word));
            }
        }
        return sum;
    }

    private void copy(long[] ids, int from, int to, Dictionary shared, Dictionary into) {
        for (int row = from; row < to; row++) {
            long word = ids[row];
            if (word != 0) {
                ids[row] = word < 0 ? into.add(page(word), offset(word), length(word)) : into.add(shared, (int) word);
            }
        }
    }
}
