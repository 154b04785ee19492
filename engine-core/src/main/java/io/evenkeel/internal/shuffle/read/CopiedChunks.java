package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.stats.TaskCounters;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Chunks that one thread has fetched for another to decode. Confined to one thread at a time. */
final class CopiedChunks implements ChunkReader {

    private final ChunkReader origin;
    private final Deque<Chunk> chunks;
    private final long maxChunkBytes;
    private long bytes;

    private CopiedChunks(ChunkReader origin, Deque<Chunk> chunks, long maxChunkBytes) {
        this.origin = origin;
        this.chunks = chunks;
        this.maxChunkBytes = maxChunkBytes;
    }

    /** Returns the next chunks of a reader, until they have at least {@code minBytes}, or null if it has no more. */
    static @Nullable ChunkReader of(ChunkReader origin, long minBytes, long maxChunkBytes) {
        CopiedChunks copied = new CopiedChunks(origin, new ArrayDeque<>(), maxChunkBytes);
        for (Chunk chunk = origin.next(); chunk != null; chunk = copied.bytes < minBytes ? origin.next() : null) {
            byte[] copy = Arrays.copyOfRange(chunk.bytes(), chunk.offset(), chunk.offset() + chunk.length());
            copied.chunks.add(new Chunk(
                    chunk.map(), chunk.layout(), copy, 0, copy.length, chunk.records(), chunk.from(), chunk.to()));
            copied.bytes += copy.length;
        }
        return copied.chunks.isEmpty() ? null : copied;
    }

    @Override
    public @Nullable Chunk next() {
        Chunk first = chunks.peek();
        return first == null || first.length() > maxChunkBytes ? null : chunks.remove();
    }

    @Override
    public @Nullable ChunkReader rest(TaskCounters counters) {
        return chunks.isEmpty() ? null : new CopiedChunks(origin, chunks, Long.MAX_VALUE);
    }

    @Override
    public long fetchedBytes() {
        return bytes;
    }

    @Override
    public FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause) {
        return origin.failure(damaged, problem, cause);
    }

    @Override
    public void close() {
        // The remaining chunks belong to rest().
    }
}
