package io.evenkeel.internal.exec.merge;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Each row of one partition with each of another, as pairs. The right rows are computed once and buffered. Confined to
 * the task's thread.
 */
public final class CartesianRows implements Records<Object> {

    private final Records<Object> lefts;
    private final ReplayableRows rights;
    private final TaskContext context;
    private @Nullable Object left;

    /** The remaining right rows for the current left row. */
    private @Nullable Records<Object> reading;

    private CartesianRows(Records<Object> lefts, ReplayableRows rights, TaskContext context) {
        this.lefts = lefts;
        this.rights = rights;
        this.context = context;
    }

    /** Reads the right part completely, then opens the left one. */
    public static CartesianRows of(InputPartition left, InputPartition right, TaskContext context, SpillContext spills)
            throws Exception {
        ReplayableRows kept = ReplayableRows.of(right, context, spills);
        try {
            return new CartesianRows(left.open(), kept, context);
        } catch (Throwable e) {
            Closing.after(e, kept);
            throw e;
        }
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = next()) {
            if (rows.tryAdvance(right -> sink.accept(pair(right)))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = next()) {
            if (!rows.forEachRemaining(right -> sink.accept(pair(right)))) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("NullAway") // rows may be null
    private Object pair(Object right) {
        return new Pair<>(left, right);
    }

    private @Nullable Records<Object> current() throws Exception {
        return reading == null ? next() : reading;
    }

    /** Advances to the next left row; returns null at the end. */
    private @Nullable Records<Object> next() throws Exception {
        closeReading();
        if (rights.isEmpty() || !nextLeft()) {
            return null;
        }
        context.checkCancelled();
        reading = rights.open();
        return reading;
    }

    private boolean nextLeft() throws Exception {
        return lefts.tryAdvance(row -> {
            left = DetachedRows.detach(row);
            return true;
        });
    }

    private void closeReading() throws IOException {
        Records<Object> closing = reading;
        reading = null;
        if (closing != null) {
            closing.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (lefts;
                rights) {
            closeReading();
        }
    }
}
