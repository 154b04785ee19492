package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.FetchFailedException;
import org.jspecify.annotations.Nullable;

/**
 * A share of the rows of a shuffle, chunk by chunk, in the order of the maps that wrote them. Confined to the task's thread.
 * Closing is idempotent.
 */
public interface ChunkReader extends AutoCloseable {

    /**
     * The next chunk, valid until the next call; null after the last one.
     *
     * @throws FetchFailedException if a map output can't be read
     */
    @Nullable
    Chunk next();

    /**
     * The failure for a chunk whose records turn out not to be what its count says, for whoever decodes them.
     *
     * @param damaged the chunk that {@link #next} gave last
     * @param problem what is wrong
     */
    FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause);

    @Override
    void close();
}
