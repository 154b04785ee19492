package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads rows whose constructor or setters have code of their own. It decodes all their columns in batches, and runs that
 * code once for each row, when the row is requested. Confined to one thread; the caller that opens it closes it.
 */
final class ConstructedRows implements RowCursor {

    private final RowGroups part;
    private final RowClass rowClass;
    private final ScanBatch batch;
    private final GroupColumns columns;
    private final TaskContext context;

    /** Returns the values of the properties at a position of the batch. */
    private IntFunction<@Nullable Object> values = position -> null;

    private int next;

    /** @param batch is from {@link ScanBatch#ofValues}, and empty */
    ConstructedRows(RowGroups part, RowShape<?> shape, ScanBatch batch, TaskContext context) {
        this.part = part;
        this.rowClass = ((RowShape.OfRecords<?>) shape.unfiltered()).rows();
        this.batch = batch;
        this.context = context;
        this.columns = GroupColumns.open(part, shape, batch);
    }

    @Override
    public @Nullable Object next() {
        if (next == batch.size() && !readBatch()) {
            return null;
        }
        Object[] row = (Object[]) Objects.requireNonNull(values.apply(next++));
        try {
            return rowClass.construct(row);
        } catch (RowCreationException e) {
            throw OpenFile.failed(part.file(), "row " + position(), new BadValueException("", e.reason()));
        }
    }

    /** Reads the rows of one span. Returns false at the end. */
    private boolean readBatch() {
        batch.clear();
        next = 0;
        while (batch.size() == 0) {
            context.checkCancelled();
            boolean hasMore = columns.advance();
            // The caller counts the rows that it gets; these are the ones that a predicate rejected.
            context.counters().addRead(columns.takeRowsRead() - batch.size(), 0);
            if (!hasMore) {
                return false;
            }
        }
        values = batch.byPosition();
        return true;
    }

    /** Returns the position in the file of the last row returned. */
    private long position() {
        return columns.positionOf(next - 1);
    }

    @Override
    public long place() {
        return position() + 1 - columns.rowsBeforePart();
    }

    @Override
    public long takeBytesRead() {
        return columns.takeBytesRead();
    }

    @Override
    public String where() {
        return columns.where();
    }

    @Override
    public void close() throws IOException {
        columns.close();
    }
}
