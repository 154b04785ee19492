package io.evenkeel.internal.parquet;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanFilter;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.vector.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads adjacent row groups of one file into the vectors of a batch. Unused columns are not read. If the reader has a predicate
 * or pure filters follow the scan, it skips row groups and pages by their statistics, decodes the tested columns first, and the
 * others only for the rows that pass. Confined to one thread; the caller that opens it closes it.
 */
final class GroupColumns implements Closeable {
    /** The read-ahead per column: small for local files to stay in the CPU cache, and large for slow remote requests. */
    private static final int AHEAD_BYTES = 1 << 15;

    private static final int REMOTE_AHEAD_BYTES = 1 << 24;

    /** The limit for what each reader of a detached range needs for one page. */
    private static final int MAX_UNSHARED_BYTES = 1 << 22;

    private final RowGroups part;
    private final PieceInput input;
    private final SeekableInputStream file;
    private final boolean isLocal;
    private final Footer footer;
    private final ScanBatch into;
    private final ScanStatistics statistics;

    /** The readers by component, without those that are {@link #assembled}. */
    private final Map<Integer, ColumnNode> columns = new LinkedHashMap<>();

    private final AssembledColumns assembled;

    /** The top-level column of each component, or "", and its average size per row in the current row group. */
    private final List<String> storedNames;

    private final long[] storedRowBytes;

    /** The predicate of the reader itself, and the ranges of the current row group that may satisfy it. */
    private final @Nullable ConditionColumns condition;

    private NavigableMap<Long, Boolean> matching = new TreeMap<>();
    private final int[] selected = new int[Batch.MAX_ROWS];
    private int group;

    /** The number of rows before the current row group and in it, and the index of the next one. */
    private long before;

    private long rows;

    private long next;
    private RowSpan lastAdded = new RowSpan(0, null, 0, 0);
    private final long rowsBeforePart;
    private long rowsRead;
    private long rowsSkipped;

    /** The rows of the part after the current row group. */
    private long later;

    /** The only rows that are read, of a part with one row group; null for all. */
    private @Nullable RowRange range;

    /** The pages of the ranges that this reader detaches. */
    private final SharedPages detachedPages = new SharedPages();

    /** The page readers that the columns still use. */
    private final Set<ChunkPages> openPages = Collections.newSetFromMap(new WeakHashMap<>());

    /** Consecutive rows of a row group. */
    record RowRange(RowGroups group, long from, long to, SharedPages pages) implements Serializable {}

    /** The ranges of the current row group by their first row, and whether they may pass the filter; null if not known yet. */
    private @Nullable NavigableMap<Long, Boolean> admitted;

    /** The error found after the rows that were read. It is thrown next. */
    private @Nullable RuntimeException failure;

    private GroupColumns(
            RowGroups part, PieceInput input, SeekableInputStream file, RowShape<?> shape, ScanBatch into) {
        this.part = part;
        this.input = input;
        this.file = file;
        this.isLocal = "file".equals(part.file().file().stored().place().getScheme());
        this.into = into;
        this.footer = Footer.read(part.file(), file);
        this.statistics = new ScanStatistics(footer, file);
        this.group = part.first() - 1;
        this.rowsBeforePart = rowsBefore(part.first());
        RowShape<?> ofPart = part.shapeOr(shape);
        this.condition = ofPart instanceof FilteredShape<?> filtered
                ? new ConditionColumns(filtered.conditionFor(footer.columns(), footer.path()), footer, into)
                : null;
        GroupReading reading =
                ParquetSource.reading(part.file(), footer.columns(), footer.metadata(), ofPart.unfiltered());
        RowClass rowClass = ((RowShape.OfRecords<?>) shape.unfiltered()).rows();
        List<Property> properties = rowClass.properties();
        for (int i = 0; i < properties.size(); i++) {
            if (ColumnNode.supports(reading.parts().get(i), properties.get(i), into.column(i))) {
                columns.put(i, new ColumnNode(reading.parts().get(i), properties.get(i)));
            }
        }
        this.storedNames = reading.parts().stream()
                .map(column -> column instanceof FixedReading
                        ? ""
                        : column.projection().getName())
                .toList();
        this.storedRowBytes = new long[properties.size()];
        this.assembled = new AssembledColumns(
                part,
                reading,
                rowClass,
                IntStream.range(0, properties.size())
                        .filter(i -> !columns.containsKey(i))
                        .toArray());
    }

    static GroupColumns open(RowGroups part, RowShape<?> shape, ScanBatch into) {
        part.file().requireUnchanged();
        PieceInput input = new PieceInput(part.file());
        try {
            SeekableInputStream file = input.newStream();
            try {
                return new GroupColumns(part, input, file, shape, into);
            } catch (RuntimeException | Error e) {
                Closing.after(e, file);
                throw e;
            }
        } catch (IOException e) {
            throw OpenFile.failed(part.file(), "row group " + part.first(), e);
        }
    }

    /** Reads or skips some rows; the batch must have room. Returns false at the end of the input. */
    boolean advance() {
        if (failure != null) {
            throw failure;
        }
        try {
            while (next == rows) {
                if (++group >= part.end()) {
                    return false;
                }
                begin();
            }
            ScanFilter filter = into.filter();
            long first = next;
            int earlier = into.size();
            skipDeleted();
            long available = condition == null || next == rows ? rows - next : skipUnless(matching);
            available = filter == null || available == 0 ? available : Math.min(available, skipRejected(filter));
            int room = Math.min(into.room(), Batch.rowsAtATime(rowBytes()));
            int count = (int) Math.min(Math.min(available, beforeDeleted()), room);
            if (count > 0 && condition != null) {
                readMatching(condition, count);
            } else if (count > 0 && filter != null && filter.selectsNext() && hasLazyColumns(filter)) {
                readSelected(filter, count);
            } else if (count > 0) {
                RowSpan span = new RowSpan(next, null, count, into.size());
                read(into, span, component -> true);
                assembled.read(into, group, span);
                added(span);
            }
            next += count;
            rowsRead += count;
            rowsSkipped += next - first - (into.size() - earlier);
            return true;
        } catch (IOException | RuntimeException e) {
            throw OpenFile.failed(part.file(), "row group " + group, e);
        }
    }

    private void begin() {
        BlockMetaData block = footer.rowGroups().get(group);
        before = rowsBefore(group);
        later = footer.rowGroups().subList(group + 1, part.end()).stream()
                .mapToLong(BlockMetaData::getRowCount)
                .sum();
        next = range == null ? 0 : range.from();
        rows = range == null ? block.getRowCount() : range.to();
        admitted = null;
        if (rows < 0) {
            throw new IllegalArgumentException("it has " + rows + " rows");
        } else if (rows > 0) {
            Map<List<String>, ColumnChunkMetaData> chunks = new HashMap<>();
            block.getColumns()
                    .forEach(chunk -> chunks.put(List.of(chunk.getPath().toArray()), chunk));
            columns.values().forEach(column -> column.begin(chunks, footer));
            Map<String, Long> stored = new HashMap<>();
            chunks.forEach((path, chunk) -> stored.merge(path.get(0), chunk.getTotalUncompressedSize(), Long::sum));
            Arrays.setAll(
                    storedRowBytes,
                    i -> Math.max(0, stored.getOrDefault(storedNames.get(i), 0L)) / Math.max(1, block.getRowCount()));
            if (condition != null) {
                condition.begin(chunks, footer);
                matching = condition.admitted(group, statistics);
            }
        }
    }

    /** Returns the estimated size of the wanted columns of a row in the current row group; at least 1. */
    private long rowBytes() {
        // A filter may leave a column unopened for the whole row group, which would then be tested a row at a time.
        boolean opensAll = condition == null && into.filter() == null;
        long bytes = 1;
        for (int i = 0; i < storedRowBytes.length; i++) {
            ColumnNode column = columns.get(i);
            bytes += into.isWanted(i) ? storedRowBytes[i] + (column == null ? 0 : column.copiedBytes(opensAll)) : 0;
        }
        return bytes;
    }

    private long rowsBefore(int rowGroup) {
        return footer.rowGroups().stream()
                .limit(rowGroup)
                .mapToLong(BlockMetaData::getRowCount)
                .sum();
    }

    /** Returns the number of rows in the file before the first row group that it reads. */
    long rowsBeforePart() {
        return rowsBeforePart;
    }

    /** Returns the position in the file of one of the rows that the last {@link #advance} has added. */
    long positionOf(int index) {
        return before + lastAdded.row(index);
    }

    /** Restricts a reader that has read nothing to a range of its only row group. */
    void restrictTo(RowRange only) {
        range = only;
    }

    /**
     * Returns the number of unread rows, or -1 if other readers cannot start in their middle cheaply: they would fetch remote
     * pages to skip them, load whole column chunks to assemble rows, or each decode a huge page.
     */
    long detachableRows() {
        boolean isCheap = failure == null && isLocal && !assembled.hasAny(into::isWanted);
        for (ChunkPages pages : openPages) {
            isCheap &= pages.unsharedBytes() <= MAX_UNSHARED_BYTES;
        }
        return isCheap ? rows - next + later : -1;
    }

    /** Removes and returns up to {@code count} of the next rows; null at the end, or before pages that it must see first. */
    @Nullable
    RowRange detach(long count) {
        while (next == rows) {
            if (group + 1 >= part.end() || mayHaveHugePage(footer.rowGroups().get(group + 1))) {
                return null;
            }
            group++;
            begin();
        }
        openPages.forEach(pages -> pages.share(detachedPages));
        long from = next;
        next = Math.min(rows, from + count);
        return new RowRange(
                new RowGroups(part.file(), group, group + 1, next - from, part.shape(), part.deleted()),
                from,
                next,
                detachedPages);
    }

    private static boolean mayHaveHugePage(BlockMetaData block) {
        return block.getColumns().stream()
                .anyMatch(chunk -> !chunk.isEncrypted() && chunk.getTotalUncompressedSize() > MAX_UNSHARED_BYTES);
    }

    private void skipDeleted() {
        if (!part.deleted().isEmpty()) {
            next = Math.min(rows, part.deleted().nextClearBit(Math.toIntExact(before + next)) - before);
        }
    }

    /** Returns the number of rows before the next deleted one. */
    private long beforeDeleted() {
        int deleted = part.deleted().isEmpty() ? -1 : part.deleted().nextSetBit(Math.toIntExact(before + next));
        return deleted < 0 ? Long.MAX_VALUE : deleted - before - next;
    }

    /** Skips rows that the statistics rule out, and returns the number of the following ones that they do not. */
    private long skipRejected(ScanFilter filter) {
        if (admitted == null) {
            Map<ComponentWriter, ColumnNode> tested = new HashMap<>();
            columns.forEach((component, column) -> column.forEachLeaf(into.column(component), (leaf, writer) -> {
                if (filter.tests(writer)) {
                    tested.put(writer, leaf);
                }
            }));
            boolean mayPrune = !tested.isEmpty() && columns.values().stream().noneMatch(ColumnNode::mayBeRejected);
            admitted = mayPrune ? statistics.admitted(group, filter::admits, tested) : new TreeMap<>(Map.of(0L, true));
        }
        return skipUnless(admitted);
    }

    private long skipUnless(NavigableMap<Long, Boolean> ranges) {
        long end = Math.min(rows, Objects.requireNonNullElse(ranges.higherKey(next), rows));
        next = ranges.floorEntry(next).getValue() ? next : end;
        return end - next;
    }

    /** Returns whether a wanted component can be decoded after the filter. */
    private boolean hasLazyColumns(ScanFilter filter) {
        if (assembled.hasAny(filter::reads)) {
            return false;
        }
        for (int component : columns.keySet()) {
            if (into.isWanted(component) && !isEager(filter, component)) {
                return true;
            }
        }
        return assembled.hasAny(into::isWanted);
    }

    private boolean isEager(ScanFilter filter, int component) {
        return filter.reads(component)
                || Objects.requireNonNull(columns.get(component)).mayBeRejected();
    }

    private void readSelected(ScanFilter filter, int count) throws IOException {
        RowSpan all = new RowSpan(next, null, count, 0);
        read(filter.begin(), all, component -> isEager(filter, component));
        noteFailure(all);
        RowSpan span =
                new RowSpan(next, selected, all.size() == 0 ? 0 : filter.select(all.size(), selected), into.size());
        for (int component : columns.keySet()) {
            if (into.isWanted(component) && isEager(filter, component)) {
                filter.copy(component, selected, span.size());
            }
        }
        read(into, span, component -> !isEager(filter, component));
        assembled.read(into, group, span);
        addedSelected(span);
    }

    /** A failure in the predicate's columns is reported unless an earlier row that matches has one. */
    private void readMatching(ConditionColumns predicate, int count) throws IOException {
        RowSpan all = new RowSpan(next, null, count, 0);
        int size = predicate.select(all, selected, this::newPages);
        noteFailure(all);
        RowSpan span = new RowSpan(next, size == count ? null : selected, size, into.size());
        read(into, span, component -> true);
        assembled.read(into, group, span);
        addedSelected(span);
    }

    private void addedSelected(RowSpan span) {
        added(span);
        if (into.room() < Slices.MAX_ROWS && into.size() >= Slices.MAX_ROWS) {
            into.end(); // or each read would be shorter than the last
        }
    }

    private void read(ScanBatch batch, RowSpan span, IntPredicate isIncluded) {
        columns.forEach((component, column) -> {
            if (span.size() > 0 && column.isRead(batch.column(component)) && isIncluded.test(component)) {
                column.read(batch.column(component), span, List.of(), this::newPages);
            }
        });
    }

    private ChunkPages newPages() {
        ChunkPages pages =
                new ChunkPages(file, isLocal ? AHEAD_BYTES : REMOTE_AHEAD_BYTES, range == null ? null : range.pages());
        openPages.add(pages);
        return pages;
    }

    private void added(RowSpan span) {
        int count = into.added(span.size());
        if (count < span.size()) {
            span.fail(count, new BadValueException("", into.rejection().reason()));
        }
        lastAdded = span;
        noteFailure(span);
    }

    private void noteFailure(RowSpan span) {
        Exception cause = span.failure();
        if (cause != null) {
            long row = before + span.failedRow();
            failure = OpenFile.failed(
                    part.file(), cause instanceof IOException ? "row group " + group : "row " + row, cause);
        }
    }

    /** Returns the number of rows that were examined since the last call. */
    long takeRowsRead() {
        long taken = rowsRead;
        rowsRead = 0;
        return taken;
    }

    /** Returns the number of rows that were deleted, pruned or rejected since the last call. */
    long takeRowsSkipped() {
        long taken = rowsSkipped;
        rowsSkipped = 0;
        return taken;
    }

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead() {
        return input.takeBytesRead() + assembled.takeBytesRead();
    }

    /** Returns the current position, for messages. */
    String where() {
        return "row group " + group + " of " + part.file().path();
    }

    @Override
    public void close() throws IOException {
        try (assembled) {
            file.close();
        }
    }
}
