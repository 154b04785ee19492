package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.ValueRange;
import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.format.text.Values;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a file that a filter rejects by the statistics of row groups and pages. It reads them as {@link
 * FooterParser} does, because the library's reader takes long to load. Only bounds in the order of the column's type are used, and
 * anything unreadable rules nothing out. Confined to one thread.
 */
final class ScanStatistics {
    /** Fields of FileMetaData, RowGroup, ColumnOrder and ColumnChunk in parquet.thrift. */
    private static final int ROW_GROUPS = 4;

    private static final int COLUMN_ORDERS = 7;
    private static final int CHUNKS = 1;
    private static final int TYPE_ORDER = 1;
    private static final int IEEE_754_TOTAL_ORDER = 2;
    private static final int DETAILS = 3;
    private static final int OFFSET_INDEX = 4;
    private static final int COLUMN_INDEX = 6;

    /** Fields of ColumnMetaData and Statistics. */
    private static final int STATISTICS = 12;

    private static final int NULLS = 3;
    private static final int MAX_VALUE = 5;
    private static final int MIN_VALUE = 6;

    /** Fields of OffsetIndex, PageLocation and ColumnIndex. */
    private static final int LOCATIONS = 1;

    private static final int FIRST_ROW = 3;
    private static final int NULL_PAGES = 1;
    private static final int MIN_VALUES = 2;
    private static final int MAX_VALUES = 3;
    private static final int NULL_COUNTS = 5;

    /**
     * A column chunk that a filter tests.
     *
     * @param logical the type as whose words its values are decoded, if they are
     */
    private record Tested(ColumnChunkMetaData chunk, ScalarReading reading, Optional<LogicalType> logical) {}

    private final Footer footer;
    private final SeekableInputStream file;
    private @Nullable ThriftStruct metadata;

    ScanStatistics(Footer footer, SeekableInputStream file) {
        this.footer = footer;
        this.file = file;
    }

    /** Returns whether rows may match a predicate, by the index of the first row of each range. The first starts at 0. */
    NavigableMap<Long, Boolean> admitted(int group, FileCondition condition) {
        if (condition.columns().isEmpty()
                || !footer.metadata().hasUsableStatistics(footer.columns(), condition.columns())) {
            return new TreeMap<>(Map.of(0L, true));
        }
        Map<String, Tested> tested = new HashMap<>();
        condition.chunks(footer.rowGroups().get(group)).forEach((name, chunk) -> {
            ScalarReading reading =
                    ScalarReading.ofAny(footer.columns().getType(name).asPrimitiveType(), name);
            tested.put(name, new Tested(chunk, reading, Optional.empty()));
        });
        return admitted(group, ranges -> condition.admits(ranges, ScanStatistics::values), tested, new HashMap<>());
    }

    private static Values values(ValueRange range) {
        return new Values.Range(range.min(), range.max(), range.mayBeNull(), range.mayBePresent());
    }

    /**
     * Returns the same for a filter of components.
     *
     * @param filter returns false if no row with values in these ranges passes
     * @param columns the single values and constants that the filter tests, in the current row group
     */
    NavigableMap<Long, Boolean> admitted(
            int group, Predicate<Map<ComponentWriter, ValueRange>> filter, Map<ComponentWriter, ColumnNode> columns) {
        Map<ComponentWriter, Tested> tested = new HashMap<>();
        Map<ComponentWriter, ValueRange> others = new HashMap<>();
        columns.forEach((writer, column) -> {
            if (column.reading() instanceof ScalarReading scalar && !column.isConverted()) {
                Class<?> type = column.property().type().javaClass();
                tested.put(writer, new Tested(column.chunk(), scalar, LogicalType.of(type)));
            } else {
                others.put(
                        writer,
                        column.reading() instanceof FixedReading fixed ? ValueRange.of(fixed.value()) : ValueRange.ANY);
            }
        });
        return admitted(group, filter, tested, others);
    }

    /** Tests the row group and then its pages. It adds their ranges to {@code ranges}, which has the constant ones. */
    private <K> NavigableMap<Long, Boolean> admitted(
            int group, Predicate<Map<K, ValueRange>> filter, Map<K, Tested> tested, Map<K, ValueRange> ranges) {
        try {
            for (Map.Entry<K, Tested> column : tested.entrySet()) {
                ranges.put(column.getKey(), ofChunk(group, column.getValue()));
            }
            return filter.test(ranges) ? byPages(group, filter, tested, ranges) : new TreeMap<>(Map.of(0L, false));
        } catch (IOException | RuntimeException e) {
            return new TreeMap<>(Map.of(0L, true));
        }
    }

    private <K> NavigableMap<Long, Boolean> byPages(
            int group, Predicate<Map<K, ValueRange>> filter, Map<K, Tested> tested, Map<K, ValueRange> ranges)
            throws IOException {
        NavigableMap<Long, Map<K, ValueRange>> changes = new TreeMap<>();
        for (Map.Entry<K, Tested> column : tested.entrySet()) {
            ofPages(group, column.getValue())
                    .forEach((first, range) -> changes.computeIfAbsent(first, row -> new HashMap<>())
                            .put(column.getKey(), range));
        }
        NavigableMap<Long, Boolean> admitted = new TreeMap<>(Map.of(0L, true));
        changes.forEach((first, changed) -> {
            ranges.putAll(changed);
            boolean admits = filter.test(ranges);
            if (admits != admitted.lastEntry().getValue()) {
                admitted.put(first, admits);
            }
        });
        return admitted;
    }

    /** Returns the ColumnChunk of a stored value whose bounds are in the order of its type, and otherwise null. */
    private @Nullable ThriftStruct chunk(int group, Tested column) throws IOException {
        if (!ColumnBounds.areOrdered(column.reading().projection(), footer.createdBy())) {
            return null;
        }
        ThriftStruct all = metadata == null ? FooterParser.struct(footer.file(), file) : metadata;
        metadata = all;
        int index = footer.rowGroups().get(group).getColumns().indexOf(column.chunk());
        return all.has(COLUMN_ORDERS)
                        && all.size(ROW_GROUPS) == footer.rowGroups().size()
                        && isKnownOrder(all.structAt(COLUMN_ORDERS, index))
                ? all.structAt(ROW_GROUPS, group).structAt(CHUNKS, index)
                : null;
    }

    /** The total order of floating-point numbers gives the usual bounds: they are NaN only if all values are. */
    private static boolean isKnownOrder(ThriftStruct order) {
        return order.has(TYPE_ORDER) || order.has(IEEE_754_TOTAL_ORDER);
    }

    private ValueRange ofChunk(int group, Tested column) throws IOException {
        ThriftStruct chunk = chunk(group, column);
        if (chunk == null || !chunk.struct(DETAILS).has(STATISTICS)) {
            return ValueRange.ANY;
        }
        ThriftStruct statistics = chunk.struct(DETAILS).struct(STATISTICS);
        long nulls = statistics.has(NULLS) ? statistics.number(NULLS) : -1;
        boolean hasBounds = statistics.has(MIN_VALUE) && statistics.has(MAX_VALUE);
        return range(
                column,
                hasBounds ? statistics.bytes(MIN_VALUE) : null,
                hasBounds ? statistics.bytes(MAX_VALUE) : null,
                nulls != 0,
                nulls != column.chunk().getValueCount());
    }

    /** Returns the range of each page by its first row; none if the chunk has no page index. */
    private Map<Long, ValueRange> ofPages(int group, Tested column) throws IOException {
        Map<Long, ValueRange> pages = new HashMap<>();
        ThriftStruct chunk = chunk(group, column);
        if (chunk == null || !chunk.has(OFFSET_INDEX) || !chunk.has(COLUMN_INDEX)) {
            return pages;
        }
        ThriftStruct offsets = index(chunk, OFFSET_INDEX);
        ThriftStruct index = index(chunk, COLUMN_INDEX);
        for (int page = 0; page < offsets.size(LOCATIONS); page++) {
            long nulls = index.has(NULL_COUNTS) ? index.numberAt(NULL_COUNTS, page) : -1;
            // Some writers mark a page without statistics as null, and give it no valid count.
            ValueRange range = index.numberAt(NULL_PAGES, page) == 1
                    ? nulls > 0 ? ValueRange.of(null) : ValueRange.ANY
                    : range(column, index.bytesAt(MIN_VALUES, page), index.bytesAt(MAX_VALUES, page), nulls != 0, true);
            pages.put(offsets.structAt(LOCATIONS, page).number(FIRST_ROW), range);
        }
        return pages;
    }

    /** Reads an index, whose length is the field after its offset. */
    private ThriftStruct index(ThriftStruct chunk, int field) throws IOException {
        SchemaParser.requireUsual(chunk.count(field + 1) < footer.file().size());
        return ThriftStruct.read(FooterParser.bytes(file, chunk.number(field), chunk.count(field + 1)));
    }

    private static ValueRange range(
            Tested column, @Nullable PageBytes min, @Nullable PageBytes max, boolean mayBeNull, boolean mayBePresent) {
        Object least = min == null ? null : bound(column, min);
        Object greatest = max == null ? null : bound(column, max);
        boolean hasNaN = Stream.of(least, greatest)
                .anyMatch(bound -> bound instanceof Number number && Double.isNaN(number.doubleValue()));
        return new ValueRange(hasNaN ? null : least, hasNaN ? null : greatest, mayBeNull, mayBePresent);
    }

    /** Decodes a bound as the rows are decoded. Returns null unless that keeps the order. */
    private static @Nullable Object bound(Tested column, PageBytes bytes) {
        ScalarReading reading = column.reading();
        Optional<LogicalType> logical = column.logical();
        if (logical.isPresent()) {
            // Unlike the general decoding, this rejects the dates that a legacy calendar moves.
            long[] first = new long[1];
            long[] second = new long[1];
            WordParser words = reading.words();
            return words != null && words.parse(bytes.array(), bytes.position(), bytes.remaining(), first, second, 0)
                    ? logical.get().make(first[0], second[0])
                    : null;
        }
        try {
            ByteBuffer plain = ByteBuffer.wrap(bytes.array(), bytes.position(), bytes.remaining())
                    .slice();
            return Decoding.value(reading.decoding(), ColumnBounds.physical(reading.projection(), plain));
        } catch (RuntimeException e) {
            return null; // such as a string that was truncated within a character
        }
    }
}
