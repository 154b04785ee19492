package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.record.Sink;
import org.jspecify.annotations.Nullable;

/** Rows as they came: those that can't be taken apart. */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
record ObjectBatch(@Nullable Object[] rows, int size) implements RowBatch {

    @Override
    public @Nullable Object row(int at) {
        return rows[at];
    }

    @Override
    @SuppressWarnings("NullAway") // rows may be null
    public int push(int from, Sink<? super Object> sink) throws Exception {
        for (int at = from; at < size; at++) {
            if (!sink.accept(rows[at])) {
                return ~(at + 1);
            }
        }
        return size;
    }

    @Override
    public int pushColumns(int from, ColumnSink sink) {
        return from;
    }
}
