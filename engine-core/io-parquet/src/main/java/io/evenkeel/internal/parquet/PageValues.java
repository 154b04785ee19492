package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.Slices;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.ParquetDecodingException;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a column that is in at most one list, page by page. The caller takes some rows of a page, asks which are
 * non-null, and then reads those values. Every encoding is exposed as either dictionary ids or plain bytes; booleans
 * are ids in a dictionary of two entries. Confined to one thread.
 */
final class PageValues {

    /** Encodings, as parquet.thrift numbers them. */
    private static final int PLAIN = 0;

    private static final int PLAIN_DICTIONARY = 2;
    private static final int RLE = 3;
    private static final int BIT_PACKED = 4;
    private static final int DELTA_BINARY_PACKED = 5;
    private static final int DELTA_LENGTH_BYTE_ARRAY = 6;
    private static final int DELTA_BYTE_ARRAY = 7;
    private static final int RLE_DICTIONARY = 8;
    private static final int BYTE_STREAM_SPLIT = 9;

    /** Fields of the headers. */
    private static final int COUNT = 1;

    private static final int ENCODING = 2;
    private static final int LEVEL_ENCODING = 3;
    private static final int REPETITION_ENCODING = 4;
    private static final int V2_ENCODING = 4;
    private static final int V2_LEVEL_BYTES = 5;
    private static final int V2_REPETITION_BYTES = 6;
    private static final int V2_IS_PACKED = 7;

    private final PrimitiveType column;
    private final PrimitiveTypeName physical;

    /** The definition level of a value that is not null. */
    private final int maxLevel;

    private final int repetitionBits;

    private final ChunkPages pages;
    private final PlainPages plain = new PlainPages();
    private final DeltaSlices deltas = new DeltaSlices();

    /** The width of a value in bytes, or 0 if values are length-prefixed. */
    private final int width;

    private @Nullable Slices dictionary;
    private byte[] dictionaryBytes = {};
    private long leftInChunk;

    /** The state of the current page. */
    private int left;

    private @Nullable NumberRuns repetitions;
    private @Nullable NumberRuns levels;
    private @Nullable NumberRuns numbers;
    private PageBytes values = PageBytes.empty();
    private boolean hasDeltaSlices;

    /** @param depth the number of lists around the column. If it has any, its "rows" are elements, and lists that are null or empty. */
    PageValues(PrimitiveType column, int maxLevel, int depth, ChunkPages pages) {
        this.repetitionBits = Integer.SIZE - Integer.numberOfLeadingZeros(depth);
        this.column = column;
        this.physical = column.getPrimitiveTypeName();
        this.maxLevel = maxLevel;
        this.pages = pages;
        this.width = switch (physical) {
            case BOOLEAN -> 1;
            case INT32, FLOAT -> Integer.BYTES;
            case INT64, DOUBLE -> Long.BYTES;
            case INT96 -> Long.BYTES + Integer.BYTES;
            case FIXED_LEN_BYTE_ARRAY -> column.getTypeLength();
            case BINARY -> 0;
        };
    }

    /** Starts the next column chunk. */
    void begin(ColumnChunkMetaData chunk) {
        pages.begin(chunk);
        leftInChunk = chunk.getValueCount();
        left = 0;
        dictionary = null;
        if (physical == PrimitiveTypeName.BOOLEAN) {
            keepDictionary(new PageBytes(new byte[] {0, 1}, 0, 2), 2);
        }
    }

    /**
     * Takes up to {@code rows} rows from the current page, opening the next page if needed, and returns their number.
     */
    int take(int rows) throws IOException {
        while (left == 0) {
            if (leftInChunk <= 0) {
                throw damaged("has fewer values than there are rows");
            }
            open(pages.next());
        }
        int taken = Math.min(left, rows);
        left -= taken;
        return taken;
    }

    /** Skips rows, using two buffers of {@link Slices#MAX_ROWS}. Pages that have no other rows are not decompressed. */
    void skip(long rows, int[] buffer, Slices slices) throws IOException {
        for (long rest = rows; rest > 0; ) {
            if (left == 0 && leftInChunk > 0) {
                rest -= skipOrOpenNext(rest);
            } else if (left > 0 && left <= rest && !hasDeltaSlices) {
                rest -= take(left);
            } else {
                int taken = take((int) Math.min(rest, Slices.MAX_ROWS));
                int present = present(buffer, taken);
                if (numbers == null) {
                    slice(slices, present);
                } else {
                    numbers.read(buffer, present);
                }
                rest -= taken;
            }
        }
    }

    /** Returns the rows of a page that was skipped, or 0 if it was opened. The next page may refer to one in DELTA_BYTE_ARRAY. */
    private int skipOrOpenNext(long rows) throws IOException {
        Predicate<ChunkPages.Page> isSkipped = next -> next.kind() != ChunkPages.DICTIONARY
                && next.header().count(COUNT) <= rows
                && next.header().count(next.kind() == ChunkPages.DATA ? ENCODING : V2_ENCODING) != DELTA_BYTE_ARRAY;
        ChunkPages.Page page = pages.next(isSkipped);
        if (!isSkipped.test(page)) {
            open(page);
            return 0;
        }
        int count = page.header().count(COUNT);
        leftInChunk -= count;
        return count;
    }

    private void open(ChunkPages.Page page) throws IOException {
        ThriftStruct header = page.header();
        if (page.kind() == ChunkPages.DICTIONARY) {
            int encoding = header.count(ENCODING);
            requireFor(encoding, encoding == PLAIN || encoding == PLAIN_DICTIONARY);
            keepDictionary(pages.decompress(page), header.count(COUNT));
            return;
        }
        left = header.count(COUNT);
        leftInChunk -= left;
        if (leftInChunk < 0) {
            throw damaged("has more values than the footer declares");
        } else if (left > 0 && page.kind() == ChunkPages.DATA) {
            PageBytes in = pages.decompress(page);
            repetitions = repetitionBits > 0 ? openLevels(header.count(REPETITION_ENCODING), repetitionBits, in) : null;
            levels = maxLevel > 0 ? openLevels(header.count(LEVEL_ENCODING), levelBits(), in) : null;
            openValues(header.count(ENCODING), in);
        } else if (left > 0) {
            PageBytes compressed = page.content();
            int start = compressed.position();
            repetitions = new NumberRuns(compressed.part(header.count(V2_REPETITION_BYTES)), repetitionBits);
            PageBytes ofLevels = compressed.part(header.count(V2_LEVEL_BYTES));
            levels = maxLevel > 0 ? new NumberRuns(ofLevels, levelBits()) : null;
            boolean isPacked = !header.has(V2_IS_PACKED) || header.isTrue(V2_IS_PACKED);
            int uncompressedBytes = page.uncompressedBytes() - (compressed.position() - start);
            openValues(
                    header.count(V2_ENCODING), isPacked ? pages.decompress(compressed, uncompressedBytes) : compressed);
        }
    }

    private void keepDictionary(PageBytes in, int count) {
        if (dictionary != null || count > in.remaining()) {
            throw damaged("has a dictionary that can't be read");
        }
        pages.noteUnshared(in.remaining());
        dictionaryBytes = PageBytes.room(dictionaryBytes, in.remaining());
        System.arraycopy(in.array(), in.position(), dictionaryBytes, 0, in.remaining());
        dictionary = new Slices(count);
        new PageBytes(dictionaryBytes, 0, in.remaining()).slice(width, dictionary, count);
    }

    private int levelBits() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(maxLevel);
    }

    private NumberRuns openLevels(int encoding, int bits, PageBytes in) {
        if (encoding == RLE) {
            return new NumberRuns(in.part(in.readInt(Integer.BYTES)), bits);
        }
        requireFor(encoding, encoding == BIT_PACKED);
        // This deprecated encoding fills values and bytes from their highest bit.
        PageBytes compressed = in.part(((long) left * bits + 7) / Byte.SIZE);
        byte[] turned = new byte[compressed.remaining() + bits + Slices.SLACK];
        for (long bit = 0; bit < (long) left * bits; bit++) {
            long target = bit - bit % bits + bits - 1 - bit % bits;
            int value = compressed.array()[compressed.position() + (int) (bit >>> 3)] >>> (7 - (bit & 7)) & 1;
            turned[(int) (target >>> 3)] |= (byte) (value << (target & 7));
        }
        return NumberRuns.bitPacked(new PageBytes(turned, 0, compressed.remaining()), bits);
    }

    private void openValues(int encoding, PageBytes in) {
        values = in;
        numbers = null;
        hasDeltaSlices = false;
        if (in.remaining() == 0) {
            return; // no row has a value
        }
        if (encoding >= DELTA_BINARY_PACKED && encoding != RLE_DICTIONARY) {
            pages.noteUnshared((long) left * Math.max(width, Integer.BYTES)); // all values or lengths are decoded first
        }
        boolean isTruth = physical == PrimitiveTypeName.BOOLEAN;
        switch (encoding) {
            case PLAIN -> numbers = isTruth ? NumberRuns.bitPacked(in, 1) : null;
            case PLAIN_DICTIONARY, RLE_DICTIONARY -> {
                requireFor(encoding, !isTruth);
                numbers = new NumberRuns(in, in.readByte());
            }
            case RLE -> {
                requireFor(encoding, isTruth);
                numbers = openLevels(RLE, 1, in);
            }
            case DELTA_BINARY_PACKED -> {
                requireFor(encoding, physical == PrimitiveTypeName.INT32 || physical == PrimitiveTypeName.INT64);
                values = plain.ofDifferences(in, width, left);
            }
            case DELTA_LENGTH_BYTE_ARRAY, DELTA_BYTE_ARRAY -> {
                requireFor(encoding, width == 0 || physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY);
                deltas.begin(in, encoding == DELTA_BYTE_ARRAY, left);
                hasDeltaSlices = true;
            }
            default -> {
                requireFor(encoding, encoding == BYTE_STREAM_SPLIT && width > 0 && !isTruth);
                values = plain.ofStreams(in, width, left);
            }
        }
    }

    private void requireFor(int encoding, boolean fits) {
        if (!fits) {
            throw damaged("has a page in encoding " + encoding + ", which can't be read for it");
        }
    }

    /** Returns how many of the taken rows are non-null. Unless all are, it stores their definition levels. */
    int present(int[] into, int rows) {
        NumberRuns runs = levels;
        if (runs == null || runs.skips(maxLevel, rows)) {
            return rows;
        }
        runs.read(into, rows);
        int absent = 0;
        int signs = 0;
        for (int row = 0; row < rows; row++) {
            absent += (into[row] - maxLevel) >>> (Integer.SIZE - 1);
            signs |= maxLevel - into[row];
        }
        if (signs < 0) {
            throw damaged("has invalid repetition or definition levels");
        }
        return rows - absent;
    }

    /** Stores the repetition level of each taken row of a list column: the depth of the list that it continues, or 0. */
    void repetitions(int[] into, int rows) {
        Objects.requireNonNull(repetitions).read(into, rows);
    }

    /** Returns whether the chunk has more rows. */
    boolean hasMore() {
        return left > 0 || leftInChunk > 0;
    }

    /** Returns the dictionary ids of the current page, or null if its values are plain. */
    @Nullable
    NumberRuns numbers() {
        return numbers;
    }

    /** Returns the plain dictionary entries, which start at offset 0 of their buffer. Each row group has its own. */
    Slices dictionary() {
        if (dictionary == null) {
            throw damaged("has dictionary ids but no dictionary");
        }
        return dictionary;
    }

    /** Reads plain values. */
    void slice(Slices into, int count) {
        if (hasDeltaSlices) {
            deltas.slice(values, into, count);
        } else {
            values.slice(width, into, count);
        }
    }

    /** Reads plain numeric values. */
    ByteBuffer plain(int count) {
        return ByteBuffer.wrap(values.array(), values.take((long) count * width), count * width);
    }

    /** Returns the exception for a corrupt column. */
    RuntimeException damaged(String what) {
        return new ParquetDecodingException("column [" + column.getName() + "] " + column + " " + what);
    }
}
