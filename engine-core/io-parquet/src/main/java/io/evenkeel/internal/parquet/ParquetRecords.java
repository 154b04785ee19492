package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.Divisible;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.format.scan.BatchedRows;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanRecords;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of one partition. Confined to the task's thread; closes what it opened. */
final class ParquetRecords<R> implements ScanRecords<R>, Divisible {

    private static final int CHECK_EVERY = 1 << 12;

    /** The row count from which it pays to determine the used columns before reading any. */
    private static final int MANY_ROWS = 1 << 16;

    private final boolean isLarge;
    private final boolean hasPlaces;
    private final RowShape<R> shape;
    private final TaskContext context;
    private Iterator<RowGroups> parts;
    private @Nullable RowGroupRows rows;

    /** The reader of the current part, if it is vectorized. */
    private @Nullable GroupColumns columns;

    /** The column batches, or null if all rows are read one at a time. */
    private final @Nullable BatchedRows batches;

    /** The position of each row in the batch, if a predicate leaves gaps between them; otherwise null. */
    private final long @Nullable [] places;

    private int sinceCheck;
    private long skippedRows;

    /** The only rows that are read; null for all. */
    private GroupColumns.@Nullable RowRange range;

    /** The row counts of the finished parts and of the current one. */
    private long before;

    private long rowsOfPart;

    ParquetRecords(RowShape<R> shape, List<RowGroups> parts, TaskContext context) {
        this(shape, parts.iterator(), parts.stream().mapToLong(RowGroups::rows).sum() >= MANY_ROWS, true, context);
    }

    /** Reads parts that are found on demand. If their rows were not counted in advance, they have no positions. */
    ParquetRecords(
            RowShape<R> shape, Iterator<RowGroups> parts, boolean isLarge, boolean hasPlaces, TaskContext context) {
        this.shape = shape;
        this.parts = parts;
        this.isLarge = isLarge;
        this.hasPlaces = hasPlaces;
        this.context = context;
        this.batches = isVectorized(shape) && shape.unfiltered() instanceof RowShape.OfRecords<R> records
                ? ScanBatch.of(records.rows())
                        .or(() -> ScanBatch.constructing(records.rows()))
                        .map(batch -> new BatchedRows(batch, context))
                        .orElse(null)
                : null;
        this.places = hasPlaces && batches != null && shape instanceof FilteredShape ? new long[Batch.MAX_ROWS] : null;
    }

    @Override
    public @Nullable BatchedRows batches() {
        return batches;
    }

    @Override
    public boolean forEachRemaining(Sink<? super R> sink) throws Exception {
        if (batches != null) {
            @SuppressWarnings("unchecked") // the rows are records of the class that was asked for
            Sink<Object> any = (Sink<Object>) sink;
            if (isLarge) {
                batches.beginFor(any);
            }
            return batches.pushAll(any, this::fill);
        }
        for (R row = next(true); row != null; row = next(true)) {
            if (!sink.accept(row)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean canDetach() {
        return remainingRows() > 0;
    }

    @Override
    public long remainingRows() {
        return columns == null ? -1 : columns.detachableRows();
    }

    @Override
    public long skippedRows() {
        return skippedRows;
    }

    @Override
    public boolean isPortable() {
        return true;
    }

    /** Detaches a range of a row group, whose reader skips the pages before it. */
    @Override
    public @Nullable InputSlice detach(long count, long maxBytes) throws Exception {
        List<Object> read = Objects.requireNonNull(batches).takeUndelivered();
        if (!read.isEmpty()) {
            return InputSlice.of(read);
        }
        GroupColumns.RowRange next = Objects.requireNonNull(columns).detach(count);
        if (next == null) {
            return null;
        }
        RowShape<R> ofSlice = shape;
        return (InputSlice.Portable) other -> {
            ParquetRecords<R> slice =
                    new ParquetRecords<>(ofSlice, List.of(next.group()).iterator(), true, false, other);
            slice.range = next;
            return slice;
        };
    }

    /** Reads rows until the batch is full. Returns false at the end of the input. */
    private boolean fill(ScanBatch into) throws IOException {
        while (into.room() > 0) {
            context.checkCancelled();
            GroupColumns current = columns;
            if (current != null) {
                int earlier = into.size();
                boolean hasMore = advanced(current);
                for (int row = earlier; places != null && row < into.size(); row++) {
                    places[row] = before + current.positionOf(row - earlier) + 1 - current.rowsBeforePart();
                }
                context.counters().addRead(current.takeRowsRead(), current.takeBytesRead());
                skippedRows += current.takeRowsSkipped();
                if (!hasMore) {
                    columns = null;
                    current.close();
                }
            } else if (rows != null) {
                R row = next(false);
                if (row != null) {
                    into.add(row);
                }
            } else if (parts.hasNext()) {
                RowGroups part = parts.next();
                before += rowsOfPart;
                rowsOfPart = part.rows();
                if (!isVectorized(part.shapeOr(shape))) {
                    rows = RowGroupRows.open(part, part.shapeOr(shape));
                } else {
                    columns = GroupColumns.open(part, shape, into);
                    if (range != null) {
                        columns.restrictTo(range);
                    }
                }
            } else {
                return false;
            }
        }
        return true;
    }

    private static boolean advanced(GroupColumns columns) {
        try {
            return columns.advance();
        } catch (OutOfMemoryError e) {
            throw tooLarge(columns.where(), e);
        }
    }

    /** @param goesOn whether to continue with the next part at the end of one, instead of returning null */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // rows have the requested shape; LEFT_OUT is a sentinel
    private @Nullable R next(boolean goesOn) throws IOException {
        while (rows != null || (goesOn && parts.hasNext())) {
            RowGroupRows current = rows;
            if (current == null) {
                context.checkCancelled();
                RowGroups part = parts.next();
                before += rowsOfPart;
                rowsOfPart = part.rows();
                current = RowGroupRows.open(part, part.shapeOr(shape));
                rows = current;
            }
            Object row = advanced(current);
            context.counters().addRead(row == null ? 0 : 1, current.takeBytesRead());
            if (row != null) {
                if (++sinceCheck == CHECK_EVERY) {
                    sinceCheck = 0;
                    context.checkCancelled();
                }
                if (row != FilteredShape.LEFT_OUT) {
                    return (R) row;
                }
                continue;
            }
            rows = null;
            current.close();
        }
        return null;
    }

    private static boolean isVectorized(RowShape<?> shape) {
        return !(shape instanceof FilteredShape<?> filtered) || filtered.isVectorized();
    }

    private static @Nullable Object advanced(RowGroupRows rows) {
        try {
            return rows.next();
        } catch (OutOfMemoryError e) {
            throw tooLarge(rows.where(), e);
        }
    }

    private static EngineException tooLarge(String where, OutOfMemoryError e) {
        return new EngineException(
                ErrorCode.OUT_OF_MEMORY,
                where
                        + " does not fit into memory: a task holds the columns it reads of one row group; raise"
                        + " the memory of driver or executor, read fewer columns, or write the file with smaller row"
                        + " groups",
                e);
    }

    /** Returns the row position, which is based on the footers and so includes filtered rows. */
    @Override
    public long place() {
        if (!hasPlaces) {
            return -1;
        }
        if (batches == null) {
            return before + Objects.requireNonNull(rows, "there is no row").place();
        }
        return places == null ? batches.given() : places[batches.position()];
    }

    @Override
    public void close() throws IOException {
        parts = Collections.emptyIterator();
        Closeable open = columns == null ? rows : columns;
        rows = null;
        columns = null;
        if (open != null) {
            open.close();
        }
    }
}
