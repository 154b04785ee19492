package io.evenkeel.internal.format.scan;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Creates the rows of a scan whose constructor or setters have code of their own. That code may reject or change values,
 * so it runs for every row, on all its columns. The batch that the pipeline gets has one column, of the row objects.
 *
 * <p>A row can be far larger than its stored values, so a batch is delivered in pieces of limited size. The rows beyond the
 * first piece are created twice: to find a rejected one while the reader knows its location, and for their piece. Confined
 * to one thread.
 */
final class RowConstructor {
    private final RowClass rowClass;
    private final RecordLoops loops;
    private final VectorWriter objects;

    /** The positions in the batch of the rows that {@link #objects} holds. */
    private int start;

    private int end;

    private @Nullable RowCreationException rejection;

    RowConstructor(RowClass rowClass) {
        this.rowClass = rowClass;
        this.loops = RecordLoops.of(new RowForm.Column(0, rowClass.type()));
        this.objects = new VectorWriter(rowClass.type(), VectorWriter.Usage.FLAT, new ObjectSizes());
    }

    /**
     * Creates rows, and returns their number, which is smaller than {@code count} if the next one was rejected.
     *
     * @param values has an array with the value of each property at the positions from {@code from} on
     */
    int construct(ScanVectors values, int from, int count) {
        for (int position = from; position < from + count; position++) {
            try {
                Object row = rowClass.construct((Object[]) values.value(position));
                if (!isFull()) {
                    add(row);
                }
            } catch (RowCreationException e) {
                rejection = e;
                return position - from;
            }
        }
        return count;
    }

    /** Returns why the last row was rejected; null if none has been. */
    @Nullable
    RowCreationException rejection() {
        return rejection;
    }

    /** Adds a row to a piece that is not full. */
    void add(Object row) {
        objects.set(end++ - start, row);
    }

    boolean isFull() {
        return objects.batchBytes() >= Batch.MAX_BYTES;
    }

    /** Returns the position of the first row of the piece. */
    int start() {
        return start;
    }

    /** Returns the rows of the piece, which are valid until {@link #nextPiece}. */
    ColumnRows rows() {
        return new ColumnRows(loops, new Vector[] {objects.vector()}, end - start, null);
    }

    /** Creates the next piece of a batch of some rows. Returns false, and starts the next batch, if there is none. */
    boolean nextPiece(ScanVectors values, int size) {
        objects.nextBatch(end - start);
        boolean hasMore = end < size;
        end = hasMore ? end : 0;
        start = end;
        while (hasMore && end < size && !isFull()) {
            if (construct(values, end, 1) == 0) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        rowClass.title() + " rejects values that it has accepted before",
                        Objects.requireNonNull(rejection));
            }
        }
        return hasMore;
    }
}
