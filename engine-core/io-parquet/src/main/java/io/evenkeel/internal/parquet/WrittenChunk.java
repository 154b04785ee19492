package io.evenkeel.internal.parquet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.internal.column.columnindex.ColumnIndex;
import org.apache.parquet.internal.column.columnindex.ColumnIndexBuilder;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a column chunk, which is collected as its pages are written. The library computes the statistics and the
 * column index. Field ids are those of parquet.thrift. Confined to one thread.
 */
final class WrittenChunk {

    /** The limits of Parquet's own writer: for the bounds of a chunk together, and for each bound of a page. */
    private static final int MAX_STATISTICS_BYTES = 4096;

    private static final int MAX_PAGE_BOUND_BYTES = 64;

    /** A range of the file. */
    record Extent(long offset, int length) {}

    private record Location(Extent extent, long firstRow) {}

    private record PageCount(int type, int encoding, int pages) {}

    private final ColumnDescriptor column;
    private final long start;
    private final List<Location> locations = new ArrayList<>();
    private final ColumnIndexBuilder bounds;
    private @Nullable Statistics<?> statistics;
    private boolean hasDictionary;
    private int plainPages;
    private long values;
    private long rows;
    private long plainBytes;
    private long compressedBytes;

    @Nullable
    Extent columnIndex;

    @Nullable
    Extent offsetIndex;

    WrittenChunk(ColumnDescriptor column, long start) {
        this.column = column;
        this.start = start;
        this.bounds = ColumnIndexBuilder.getBuilder(column.getPrimitiveType(), MAX_PAGE_BOUND_BYTES);
    }

    /** Adds the next page. A dictionary must come first, and at least one data page must follow. */
    void add(CompressedPage page, int headerBytes) {
        int length = Math.addExact(headerBytes, page.bytes().remaining());
        Statistics<?> added = page.statistics();
        if (added == null) {
            hasDictionary = true;
        } else {
            locations.add(new Location(new Extent(start + compressedBytes, length), rows));
            plainPages += page.usesDictionary() ? 0 : 1;
            values += page.values();
            rows += page.rows();
            bounds.add(added);
            if (statistics == null) {
                statistics = added.copy();
            } else {
                statistics.mergeStatistics(added);
            }
        }
        plainBytes += (long) headerBytes + page.length();
        compressedBytes += length;
    }

    long start() {
        return start;
    }

    long plainBytes() {
        return plainBytes;
    }

    long compressedBytes() {
        return compressedBytes;
    }

    /** Returns the bounds of the pages, or null if they are too long or have no order. */
    @Nullable
    ColumnIndex pageBounds() {
        return bounds.getMinMaxSize() > (long) bounds.getPageCount() * MAX_STATISTICS_BYTES ? null : bounds.build();
    }

    /** Writes the fields of a {@code ColumnIndex}. */
    static void writeColumnIndex(ThriftWriter out, ColumnIndex index) {
        out.bools(1, index.getNullPages());
        out.binaries(2, index.getMinValues().stream().map(WrittenChunk::bytesOf).toList());
        out.binaries(3, index.getMaxValues().stream().map(WrittenChunk::bytesOf).toList());
        out.i32(
                4,
                switch (index.getBoundaryOrder()) {
                    case UNORDERED -> 0;
                    case ASCENDING -> 1;
                    case DESCENDING -> 2;
                });
        out.i64s(5, index.getNullCounts());
        List<Long> nanCounts = LibraryVersion.COUNTS_NANS ? index.getNanCounts() : null;
        if (nanCounts != null && !nanCounts.isEmpty()) {
            out.i64s(8, nanCounts);
        }
    }

    private static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /** Writes the fields of its {@code OffsetIndex}. */
    void writeOffsetIndex(ThriftWriter out) {
        out.structs(1, locations, page -> {
            out.i64(1, page.extent().offset());
            out.i32(2, page.extent().length());
            out.i64(3, page.firstRow());
        });
    }

    /** Writes the fields of its {@code ColumnChunk}. */
    void write(ThriftWriter out, CompressionCodec codec) {
        out.i64(2, 0); // a deprecated offset
        out.struct(FooterParser.DETAILS, () -> writeDetails(out, codec));
        writeExtent(out, 4, offsetIndex);
        writeExtent(out, 6, columnIndex);
    }

    private static void writeExtent(ThriftWriter out, int field, @Nullable Extent extent) {
        if (extent != null) {
            out.i64(field, extent.offset());
            out.i32(field + 1, extent.length());
        }
    }

    private void writeDetails(ThriftWriter out, CompressionCodec codec) {
        List<PageCount> counts = new ArrayList<>(List.of(
                new PageCount(CompressedPage.DICTIONARY_PAGE, CompressedPage.PLAIN_DICTIONARY, hasDictionary ? 1 : 0),
                new PageCount(CompressedPage.DATA_PAGE, CompressedPage.PLAIN_DICTIONARY, locations.size() - plainPages),
                new PageCount(CompressedPage.DATA_PAGE, CompressedPage.PLAIN, plainPages)));
        counts.removeIf(count -> count.pages() == 0);
        List<Integer> encodings = new ArrayList<>(List.of(CompressedPage.RLE));
        for (PageCount count : counts) {
            if (!encodings.contains(count.encoding())) {
                encodings.add(count.encoding());
            }
        }
        out.i32(1, SchemaParser.TYPES.indexOf(column.getPrimitiveType().getPrimitiveTypeName()));
        out.i32s(2, encodings);
        out.binaries(
                FooterParser.PATH,
                Arrays.stream(column.getPath())
                        .map(name -> name.getBytes(StandardCharsets.UTF_8))
                        .toList());
        out.i32(FooterParser.CODEC, codec.getValue());
        out.i64(FooterParser.VALUES, values);
        out.i64(FooterParser.PLAIN_BYTES, plainBytes);
        out.i64(FooterParser.PACKED_BYTES, compressedBytes);
        out.i64(FooterParser.FIRST_PAGE, locations.get(0).extent().offset());
        if (hasDictionary) {
            out.i64(FooterParser.DICTIONARY_PAGE, start);
        }
        out.struct(FooterParser.STATISTICS, () -> writeStatistics(out, Objects.requireNonNull(statistics)));
        out.structs(13, counts, count -> {
            out.i32(1, count.type());
            out.i32(2, count.encoding());
            out.i32(3, count.pages());
        });
    }

    private void writeStatistics(ThriftWriter out, Statistics<?> all) {
        if (!all.isSmallerThan(MAX_STATISTICS_BYTES)) {
            return;
        }
        boolean hasBounds = all.hasNonNullValue();
        if (hasBounds && (hasLegacyOrder() || Arrays.equals(all.getMinBytes(), all.getMaxBytes()))) {
            out.binary(1, all.getMaxBytes());
            out.binary(2, all.getMinBytes());
        }
        out.i64(FooterParser.NULLS, all.getNumNulls());
        if (hasBounds) {
            out.binary(5, all.getMaxBytes());
            out.binary(6, all.getMinBytes());
        }
        if (LibraryVersion.COUNTS_NANS && all.isNanCountSet()) {
            out.i64(9, all.getNanCount());
        }
    }

    /** Returns whether the deprecated bounds, which older readers compare as signed values, are right for the column. */
    private boolean hasLegacyOrder() {
        PrimitiveType type = column.getPrimitiveType();
        return type.getPrimitiveTypeName().javaType.isPrimitive()
                && !(type.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation);
    }
}
