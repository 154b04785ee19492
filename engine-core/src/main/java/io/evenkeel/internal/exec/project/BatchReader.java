package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes batches to user functions. A {@link ColumnSink} gets the vectors, and any other sink gets row objects.
 * Confined to the task's thread.
 */
public final class BatchReader implements Records<Object> {

    private final BatchSource input;
    private @Nullable BatchView view;

    /** The current batch, and the rows of its view; no code is generated for a view until enough rows have come. */
    private @Nullable Batch batch;

    private @Nullable ColumnRows rows;

    private int size;
    private int next;
    private long total;

    /** Creates a reader that closes the input when it is closed. */
    public BatchReader(BatchSource input) {
        this.input = input;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!hasRow()) {
            return false;
        }
        sink.accept(nextRow());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (hasRow()) {
            ColumnRows current = rows;
            if (current == null) {
                if (!sink.accept(nextRow())) {
                    return false;
                }
                continue;
            }
            next = sink instanceof ColumnSink columns ? offer(columns) : next;
            next = next < 0 ? next : current.pushEach(next, sink);
            if (next < 0) {
                next = ~next;
                return false;
            }
        }
        return true;
    }

    private int offer(ColumnSink sink) throws Exception {
        Batch current = Objects.requireNonNull(batch);
        return viewOf(current.rowType()).of(current).offer(next, sink);
    }

    private Object nextRow() {
        return rows != null ? rows.row(next++) : Objects.requireNonNull(batch).value(next++);
    }

    private boolean hasRow() throws IOException {
        if (next < size) {
            return true;
        }
        input.recycle();
        Batch read = input.next();
        if (read == null) {
            return false;
        }
        batch = read;

        size = read.size();
        next = 0;
        total += size;
        if (total >= ColumnRows.FEWEST_ROWS) {
            rows = viewOf(read.rowType()).unshared(read);
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut, since it runs for every batch
    private BatchView viewOf(RowType type) {
        if (view == null || (view.rowType() != type && !view.rowType().equals(type))) {
            view = new BatchView(type);
        }
        return view;
    }

    @Override
    public void close() throws IOException {
        next = size;
        input.close();
    }
}
