package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a sink that takes one row at a time, applying pending steps in a generated loop. Confined to the task's
 * thread.
 */
public final class RowWiseSink implements ColumnSink {

    private final Sink<Object> sink;
    private final Function<ComponentReads, @Nullable BitSet> components;
    private final Supplier<PartsRead> parts;

    @SuppressWarnings("unchecked") // rows have the user's declared types
    private RowWiseSink(
            Sink<?> sink, Function<ComponentReads, @Nullable BitSet> components, Supplier<PartsRead> parts) {
        this.sink = (Sink<Object>) sink;
        this.components = components;
        this.parts = parts;
    }

    /** Returns the sink itself if it accepts batches, and otherwise an adapter. */
    public static ColumnSink of(Sink<?> sink) {
        return sink instanceof ColumnSink columns ? columns : new RowWiseSink(sink, reads -> null, () -> PartsRead.ALL);
    }

    /** Adapts a sink that passes rows on to another one without reading them, so that a scan can still prune columns. */
    public static ColumnSink before(Sink<?> sink, Sink<?> next) {
        ColumnSink reader = of(next);
        return new RowWiseSink(sink, reader::componentsRead, reader::partsRead);
    }

    /** Adapts a sink that only passes each row to a user function, so that a scan can prune what that does not read. */
    public static ColumnSink calling(Sink<?> sink, Object function) {
        return new RowWiseSink(
                sink,
                reads -> reads.components(function),
                () -> FunctionReads.of(function).read(PartsRead.ALL));
    }

    /** Returns a sink that only declares the parts that are read, for {@code Records.declareReader}. */
    public static ColumnSink reading(PartsRead parts) {
        return reading(row -> false, () -> parts);
    }

    /** Adapts a sink that reads only some parts of each row, so that a scan can prune the others. */
    public static ColumnSink reading(Sink<?> sink, Supplier<PartsRead> parts) {
        return new RowWiseSink(sink, reads -> reads.both(null, parts.get()), parts);
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return components.apply(reads);
    }

    @Override
    public PartsRead partsRead() {
        return parts.get();
    }

    @Override
    public boolean accept(Object row) throws Exception {
        return sink.accept(row);
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        return rows.push(sink);
    }

    @Override
    public boolean endsInSingleRows() {
        return true;
    }
}
