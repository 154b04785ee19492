package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.stats.TaskCounters;
import org.jspecify.annotations.Nullable;

/**
 * A share of the rows of a shuffle, chunk by chunk, in the order of the maps that wrote them. Confined to the task's thread.
 * Closing is idempotent.
 */
public interface ChunkReader extends AutoCloseable {

    /**
     * Returns the next chunk, valid until the next call; null after the last one.
     *
     * @throws FetchFailedException if a map output can't be read
     */
    @Nullable
    Chunk next();

    /**
     * Returns the next chunks as a reader that another thread may use, or null after the last. A caller uses either this or
     * {@link #next}. By default the chunks are fetched and counted now.
     *
     * @param bytes about how many they should have; the same in each call
     * @param maxChunkBytes the returned reader ends before a chunk that is larger when decompressed; see {@link #rest}
     * @param counters where the returned reader counts what it fetches itself
     */
    default @Nullable ChunkReader detach(long bytes, long maxChunkBytes, TaskCounters counters) {
        return CopiedChunks.of(this, bytes, maxChunkBytes);
    }

    /**
     * Returns the remaining chunks of a detached reader that has ended before a large one, or null if it has returned all. The
     * reader may be closed. The result has no limit, and needs closing only once it has been used.
     */
    default @Nullable ChunkReader rest(TaskCounters counters) {
        return null;
    }

    /** Returns how many bytes a detached reader held when it was created. */
    default long fetchedBytes() {
        return 0;
    }

    /**
     * Returns the exception for a decoder that finds that a chunk's records do not match its count. Thread-safe.
     *
     * @param damaged the chunk that {@link #next} returned last
     * @param problem what is wrong
     */
    FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause);

    @Override
    void close();
}
