package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.vector.BatchSource;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets idle slots fetch and decode a hot partition while its task consumes it. Confined to the task's thread. */
public interface ReadAhead {

    /** The same batches as the task would read itself. */
    interface Source extends BatchSource {

        /** Returns the values of the last batch as objects that are not shared, or null if they were not created. */
        @Nullable
        Object @Nullable [] valueObjects();
    }

    /**
     * Returns whether an input is read ahead.
     *
     * @param bytes its approximate stored size
     * @param meanBytes that of as many average partitions of its shuffle
     */
    boolean applies(long bytes, long meanBytes);

    /**
     * Opens an input. The caller closes it.
     *
     * @param decoder takes over some chunks, on any thread, and returns them as batches of {@code pairs}
     * @param wantsObjects whether the task will use {@link Source#valueObjects}
     */
    Source open(
            Supplier<ChunkReader> chunks,
            Function<ChunkReader, BatchSource> decoder,
            RowType pairs,
            boolean wantsObjects);
}
