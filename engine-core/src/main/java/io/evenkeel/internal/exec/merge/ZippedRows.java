package io.evenkeel.internal.exec.merge;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.record.Pair;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Zips the rows of two partitions into pairs; their row counts must be equal. Confined to the task's thread. */
public final class ZippedRows implements Records<Object> {

    private final Records<Object> lefts;
    private final Records<Object> rights;
    private @Nullable Object left;
    private @Nullable Object right;
    private long rows;

    public ZippedRows(Records<Object> lefts, Records<Object> rights) {
        this.lefts = lefts;
        this.rights = rights;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!advance()) {
            return false;
        }
        sink.accept(row());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (advance()) {
            if (!sink.accept(row())) {
                return false;
            }
        }
        return true;
    }

    private boolean advance() throws Exception {
        boolean hasLeft = lefts.tryAdvance(row -> {
            left = DetachedRows.detach(row);
            return true;
        });
        boolean hasRight = rights.tryAdvance(row -> {
            right = row;
            return true;
        });
        if (hasLeft != hasRight) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "zip needs the same number of rows on both sides of a partition; the "
                            + (hasLeft ? "right" : "left")
                            + " side ended after " + rows + ". Where they may differ, use zipPartitions, or join by"
                            + " zipWithIndex.");
        }
        rows++;
        return hasLeft;
    }

    @SuppressWarnings("NullAway") // rows may be null
    private Object row() {
        return new Pair<>(left, right);
    }

    @Override
    public void close() throws IOException {
        try (lefts) {
            rights.close();
        }
    }
}
