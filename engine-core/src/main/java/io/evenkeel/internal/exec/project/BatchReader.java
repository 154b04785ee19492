package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Flat records on their way to a sink: in typed columns where it takes these, else one by one. Confined to the task's thread. */
public final class BatchReader implements Records<Object> {
    private final BatchSource input;
    private @Nullable TypedColumns typed;
    private @Nullable RowType typedAs;
    private RowBatch batch = new ObjectBatch(new Object[0], 0);
    private int next;
    private long given;

    /** Whether encoded values are left out that a sink does not look at; the rows at hand where some were. */
    private final boolean leavesOut;

    private @Nullable Batch partial;

    /** Closing these closes the input. */
    public BatchReader(BatchSource input) {
        this(input, false);
    }

    /** @param leavesOut whether what a sink does not look at is not decoded: nobody has left it out before */
    public BatchReader(BatchSource input, boolean leavesOut) {
        this.input = input;
        this.leavesOut = leavesOut;
    }

    @Override
    @SuppressWarnings("NullAway") // a record is not null
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!hasRow(null)) {
            return false;
        }
        sink.accept(batch.row(next++));
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (hasRow(leavesOut && sink instanceof ColumnSink reader ? reader : null)) {
            if (sink instanceof ColumnSink columns && batch instanceof ColumnBatch rows) {
                next = rows.offer(next, columns);
            }
            next = next < 0 ? next : batch.push(next, sink);
            if (next < 0) {
                next = ~next;
                return false;
            }
        }
        return true;
    }

    /** The next pair, for who knows that there is one. */
    public Pair<?, ?> nextPair() throws IOException {
        if (!hasRow(null)) {
            throw new NoSuchElementException("there are no more pairs");
        }
        return (Pair<?, ?>) Objects.requireNonNull(batch.row(next++));
    }

    private boolean hasRow(@Nullable ColumnSink reader) throws IOException {
        if (next < batch.size()) {
            if (partial != null && typed != null) {
                batch = typed.of(partial, null); // the rest goes to somebody else
                partial = null;
            }
            return true;
        }
        Batch rows = input.next();
        if (rows == null) {
            return false;
        }
        given += rows.size();
        next = 0;
        if (given < ColumnBatch.FEWEST_ROWS) {
            Object[] pairs = new Object[rows.size()];
            Arrays.setAll(pairs, rows::value);
            batch = new ObjectBatch(pairs, pairs.length);
        } else {
            typed = typed == null || !rows.rowType().equals(typedAs) ? new TypedColumns(rows.rowType()) : typed;
            typedAs = rows.rowType();
            batch = typed.of(rows, reader);
            partial = reader == null ? null : rows;
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        next = batch.size();
        input.close();
    }
}
