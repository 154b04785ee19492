package io.evenkeel.internal.cache;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.CachedBatch;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of batches. Confined to the task's thread. */
final class BatchRows implements Records<Object> {

    private final Closeable onClose;
    private Iterator<CachedBatch> batches;
    private final CachedBatch.Reader reader = new CachedBatch.Reader();
    private @Nullable CachedBatch batch;
    private @Nullable ColumnRows rows;
    private @Nullable RecordLoops offered;
    private int next;
    private boolean closed;

    /** @param onClose is closed once */
    BatchRows(List<CachedBatch> batches, Closeable onClose) {
        this.batches = batches.iterator();
        this.onClose = onClose;
    }

    @Override
    @SuppressWarnings("NullAway") // rows may be null
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        ColumnRows current = current();
        if (current == null) {
            return false;
        }
        sink.accept(current.row(next++));
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (ColumnRows current = current(); current != null; current = current()) {
            if (sink instanceof ColumnSink columns
                    && Objects.requireNonNull(batch).isColumnar(next, offered)) {
                offered = current.records();
                next = current.offer(next, columns);
            }
            next = next < 0 ? next : current.pushEach(next, sink);
            if (next < 0) {
                next = ~next;
                return false;
            }
        }
        return true;
    }

    /** Returns the batch that has the next row; null at the end. */
    private @Nullable ColumnRows current() {
        while ((batch == null || next == batch.size()) && batches.hasNext()) {
            batch = batches.next();
            rows = reader.open(batch);
            next = 0;
        }
        return batch == null || next == batch.size() ? null : rows;
    }

    @Override
    public void close() throws IOException {
        batches = Collections.emptyIterator();
        batch = null;
        rows = null;
        if (!closed) {
            closed = true;
            onClose.close();
        }
    }
}
