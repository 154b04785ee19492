package io.evenkeel.internal.parquet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.error.Closing;
import java.io.Closeable;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PrimitiveIterator;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.filter2.columnindex.RowRanges;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** Reads adjacent row groups of one file row by row, with the library's record assembly. Confined to one thread; the caller that opens it closes it. */
final class RowGroupRows implements Closeable {

    private final RowGroups part;
    private final OpenFile file;
    private final MessageColumnIO columns;
    private final GroupConverter converter;
    private final DeletedRowGate gate = new DeletedRowGate();
    private final GroupType projection;
    private final @Nullable FileCondition condition;
    private final @Nullable ScanStatistics statistics;
    private @Nullable Object made;
    private @Nullable RecordReader<Object> reader;
    private int group;

    /** The number of rows before the current row group, and the number read from it. */
    private long before;

    private final long firstRow;
    private long done;
    private long left;

    /** The indexes of the rows to read from the current row group; null for all. */
    private PrimitiveIterator.@Nullable OfLong places;

    /** The number of rows from the start of the part up to the last row read. */
    private long place;

    private RowGroupRows(
            RowGroups part, OpenFile file, GroupReading reading, @Nullable FileCondition condition, boolean skips) {
        this.part = part;
        this.file = file;
        this.group = part.first() - 1;
        this.condition = condition;
        this.statistics = condition == null ? null : file.statistics();
        this.projection = reading.projection();
        MessageType read = new MessageType("row", projection.getFields());
        this.columns = new ColumnIOFactory(file.createdBy()).getColumnIO(read, file.columns());
        GroupConverter rows = reading.converter(value -> made = value);
        this.converter = part.deleted().isEmpty() && !skips ? rows : gate.around(rows);
        for (BlockMetaData block : file.rowGroups().subList(0, part.first())) {
            before += block.getRowCount();
        }
        this.firstRow = before;
    }

    static RowGroupRows open(RowGroups part, RowShape<?> shape) {
        OpenFile file = OpenFile.open(part.file());
        try {
            GroupReading reading = ParquetSource.reading(part.file(), file.columns(), file.metadata(), shape);
            file.readOnly(reading.projection());
            FileCondition condition = shape instanceof FilteredShape<?> filtered
                    ? filtered.conditionFor(file.columns(), part.file().file().columns())
                    : null;
            return new RowGroupRows(part, file, reading, condition, false);
        } catch (RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /** Opens some columns of all rows. */
    static RowGroupRows open(RowGroups part, GroupReading reading) {
        OpenFile file = OpenFile.open(part.file());
        try {
            file.readOnly(reading.projection());
            return new RowGroupRows(part, file, reading, null, true);
        } catch (RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /** Returns a row of a row group, which must come after those that were read. There must be no condition. */
    Object at(int rowGroup, long row) {
        if (rowGroup != group) {
            group = rowGroup;
            begin(file.rowGroups().get(group));
        }
        while (done < row) {
            next(false);
        }
        return Objects.requireNonNull(next());
    }

    /** Returns the next row, or null at the end. A filtered or deleted row may come as {@link FilteredShape#LEFT_OUT}. */
    @Nullable
    Object next() {
        return next(true);
    }

    /** The values of a row that is not wanted are not converted, so they may be invalid. */
    @CanIgnoreReturnValue
    private @Nullable Object next(boolean isWanted) {
        while (left == 0) {
            if (++group >= part.end()) {
                return null;
            }
            begin(file.rowGroups().get(group));
        }
        RecordReader<Object> current = reader;
        if (current == null) {
            throw new IllegalStateException("no row group was opened");
        }
        long row = before + (places == null ? done : places.nextLong());
        place = row + 1 - firstRow;
        boolean isDeleted =
                !isWanted || (row <= Integer.MAX_VALUE && part.deleted().get((int) row));
        gate.setOpen(!isDeleted);
        try {
            made = isDeleted ? FilteredShape.LEFT_OUT : null;
            current.read();
        } catch (RuntimeException e) {
            throw OpenFile.failed(part.file(), "row " + row, e);
        }
        left--;
        done++;
        return made;
    }

    /** Opens the current row group, skipping pages without matching rows. */
    private void begin(BlockMetaData block) {
        before = file.rowGroups().stream()
                .limit(group)
                .mapToLong(BlockMetaData::getRowCount)
                .sum();
        done = 0;
        RowRanges wanted = admittedRows(block);
        left = wanted == null ? block.getRowCount() : wanted.rowCount();
        places = wanted == null ? null : wanted.iterator();
        if (left > 0) {
            reader = open(wanted == null ? file.rowGroup(group) : file.rowGroup(group, wanted));
        }
    }

    /** Returns the rows of the current row group that the statistics admit, or null if all must be read. */
    private @Nullable RowRanges admittedRows(BlockMetaData block) {
        boolean canSkipPages = block.getColumns().stream()
                .filter(chunk -> projection.containsField(chunk.getPath().toArray()[0]))
                .allMatch(chunk -> chunk.getOffsetIndexReference() != null);
        if (condition == null || statistics == null || block.getRowCount() == 0 || !canSkipPages) {
            return null;
        }
        NavigableMap<Long, Boolean> admitted =
                statistics.admitted(group, condition).subMap(0L, true, block.getRowCount(), false);
        RowRanges.Builder rows = RowRanges.builder();
        admitted.forEach((first, isAdmitted) -> {
            if (isAdmitted) {
                rows.addSelectedRange(
                        first, Objects.requireNonNullElse(admitted.higherKey(first), block.getRowCount()) - 1);
            }
        });
        return admitted.containsValue(false) ? rows.build() : null;
    }

    /** Creates the record reader, which immediately reads the first pages. */
    private RecordReader<Object> open(PageReadStore pages) {
        try {
            return columns.getRecordReader(pages, new Made());
        } catch (RuntimeException e) {
            throw OpenFile.failed(part.file(), "row group " + group, e);
        }
    }

    /** Returns the number of rows of the part up to the last one returned, including filtered and deleted rows. */
    long place() {
        return place;
    }

    /** Returns the position in the file of the last row returned. */
    long position() {
        return firstRow + place - 1;
    }

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead() {
        return file.takeBytesRead();
    }

    /** Returns the current position, for messages. */
    String where() {
        return "row group " + group + " of " + part.file().path();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Exposes the converter's result. */
    private final class Made extends RecordMaterializer<Object> {

        @Override
        public @Nullable Object getCurrentRecord() {
            return made;
        }

        @Override
        public GroupConverter getRootConverter() {
            return converter;
        }
    }
}
