package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a sink that takes one row at a time, applying pending steps in a generated loop. Confined to the task's
 * thread.
 */
public final class RowWiseSink implements ColumnSink {

    private final Sink<Object> sink;

    /** The only reader of the rows; null if all their columns may be read. */
    private final @Nullable ColumnSink reader;

    private RowWiseSink(Sink<Object> sink, @Nullable ColumnSink reader) {
        this.sink = sink;
        this.reader = reader;
    }

    /** Returns the sink itself if it accepts batches, and otherwise an adapter. */
    @SuppressWarnings("unchecked") // what flows is what the user's types say
    public static ColumnSink of(Sink<?> sink) {
        return sink instanceof ColumnSink columns ? columns : new RowWiseSink((Sink<Object>) sink, null);
    }

    /** Adapts a sink that passes rows on to another one without reading them, so that a scan can still prune columns. */
    @SuppressWarnings("unchecked") // what flows is what the user's types say
    public static ColumnSink before(Sink<?> sink, Sink<?> next) {
        return new RowWiseSink((Sink<Object>) sink, of(next));
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return reader == null ? null : reader.componentsRead(reads);
    }

    @Override
    public PartsRead partsRead() {
        return reader == null ? PartsRead.ALL : reader.partsRead();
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
