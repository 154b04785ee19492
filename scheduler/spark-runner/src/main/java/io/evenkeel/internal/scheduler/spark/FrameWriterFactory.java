package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.ShuffleWriterFactory;
import io.evenkeel.internal.shuffle.ShuffleWriterSelector;
import io.evenkeel.internal.shuffle.Suitability;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens the only shuffle writer that tasks use on Spark. Immutable.
 *
 * @param maxBytes how much memory a writer's buffers may take
 * @param output receives the frames
 */
record FrameWriterFactory(long maxBytes, Consumer<Frame> output) implements ShuffleWriterFactory {

    /** Returns a selector that names this writer, for code that opens none. */
    static ShuffleWriterSelector withoutOutput(ShuffleSettings settings) {
        return new FrameWriterFactory(0, frame -> {
                    throw new IllegalStateException("only a task can write to Spark's shuffle");
                })
                .selector(settings);
    }

    ShuffleWriterSelector selector(ShuffleSettings settings) {
        return new ShuffleWriterSelector(List.of(this), settings);
    }

    @Override
    public String name() {
        return "spark";
    }

    @Override
    public int priority() {
        return 0;
    }

    @Override
    public boolean isFor(ShuffleSettings.Manager manager) {
        return true;
    }

    @Override
    public Suitability suitability(ShuffleSpec spec, ShuffleSettings settings) {
        return Suitability.yes("records stream into Spark's shuffle");
    }

    @Override
    public ShuffleWriter open(ShuffleSpec spec, MapIndex map, ShuffleWriteContext context) throws IOException {
        return new FrameWriter(spec.reducers(), map, context, maxBytes, output);
    }
}
