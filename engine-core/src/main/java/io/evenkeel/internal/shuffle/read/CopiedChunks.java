package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.FetchFailedException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Chunks that one thread has fetched for another to decode. Confined to one thread at a time. */
final class CopiedChunks implements ChunkReader {

    private final ChunkReader origin;
    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private long bytes;

    private CopiedChunks(ChunkReader origin) {
        this.origin = origin;
    }

    /** Returns the next chunks of a reader, until they have so many bytes, or null if it has no more. */
    static @Nullable ChunkReader of(ChunkReader origin, long minBytes) {
        CopiedChunks copied = new CopiedChunks(origin);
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
        return chunks.poll();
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
        chunks.clear();
    }
}
