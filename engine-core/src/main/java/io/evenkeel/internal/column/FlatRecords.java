package io.evenkeel.internal.column;

import io.evenkeel.internal.flat.FlatInput;
import io.evenkeel.internal.flat.FlatRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Flat pairs on their way to a sink: in typed columns where it takes these, else one by one. Confined to the task's thread. */
public final class FlatPairs implements Records<Object> {
    private final FlatInput input;
    private @Nullable TypedColumns typed;
    private RowBatch batch = new ObjectBatch(new Object[0], 0);
    private int next;
    private long given;

    /** Closing these closes the input. */
    public FlatPairs(FlatInput input) {
        this.input = input;
    }

    @Override
    @SuppressWarnings("NullAway") // a pair is not null
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!hasRow()) {
            return false;
        }
        sink.accept(batch.row(next++));
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (hasRow()) {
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
    public Pair<?, ?> next() throws IOException {
        if (!hasRow()) {
            throw new NoSuchElementException("there are no more pairs");
        }
        return (Pair<?, ?>) Objects.requireNonNull(batch.row(next++));
    }

    private boolean hasRow() throws IOException {
        if (next < batch.size()) {
            return true;
        }
        FlatRows rows = input.next();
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
            typed = typed == null ? new TypedColumns(rows.shredding()) : typed;
            batch = typed.of(rows);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        next = batch.size();
        input.close();
    }
}
