package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.record.Sink;

/**
 * Adapts a sink that takes one row at a time, applying pending steps in a generated loop. Confined to the task's
 * thread.
 */
public final class RowWiseSink implements ColumnSink {

    private final Sink<Object> sink;

    private RowWiseSink(Sink<Object> sink) {
        this.sink = sink;
    }

    /** Returns the sink itself if it accepts batches, and otherwise an adapter. */
    @SuppressWarnings("unchecked") // what flows is what the user's types say
    public static ColumnSink of(Sink<?> sink) {
        return sink instanceof ColumnSink columns ? columns : new RowWiseSink((Sink<Object>) sink);
    }

    @Override
    public boolean accept(Object row) throws Exception {
        return sink.accept(row);
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        return rows.push(sink);
    }
}
