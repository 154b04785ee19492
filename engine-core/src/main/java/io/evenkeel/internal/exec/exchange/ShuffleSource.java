package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.shuffle.read.Chunk;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deserialises a reducer's chunks into batches of pairs. Each batch has the row type that its map task wrote it with; batches of
 * one type are the same object. Confined to the task's thread.
 */
final class ShuffleSource implements BatchSource {

    private final ChunkReader reader;
    private final TaskContext context;
    private final BatchSerde serde = new BatchSerde();
    private final ByteReader in = new ByteReader();
    private final Map<RecordLayout, Batch> batches = new HashMap<>();

    private @Nullable Batch last;
    private @Nullable Chunk chunk;

    /** How many rows of the chunk have been deserialised. */
    private int position;

    private boolean isClosed;

    /** Takes over the reader. */
    ShuffleSource(ChunkReader reader, TaskContext context) {
        this.reader = reader;
        this.context = context;
    }

    @Override
    public @Nullable Batch next() {
        for (Chunk current = currentChunk(); current != null; current = currentChunk()) {
            Batch pairs = batches.computeIfAbsent(current.layout(), this::newBatch);
            serde.deserialize(in, pairs);
            last = pairs;
            int from = Math.max(0, current.from() - position);
            int to = Math.min(pairs.size(), current.to() - position);
            position += pairs.size();
            if ((position >= current.records()) != (in.remaining() == 0) || position > current.records()) {
                throw reader.failure(
                        current,
                        in.remaining() + " bytes are left after " + position + " of " + current.records() + " records",
                        null);
            }
            if (from < to) {
                return pairs.slice(from, to); // a split partition may begin or end inside a batch
            }
        }
        return null;
    }

    @Override
    public void recycle() {
        if (last != null) {
            last.recycleFlat();
        }
    }

    private @Nullable Chunk currentChunk() {
        if (isClosed) {
            return null;
        }
        while (chunk == null || position >= chunk.to()) {
            context.checkCancelled();
            chunk = reader.next();
            if (chunk == null) {
                close();
                return null;
            }
            in.reset(chunk.bytes(), chunk.offset(), chunk.length());
            position = 0;
        }
        return chunk;
    }

    private Batch newBatch(RecordLayout layout) {
        return new Batch(layout.rowType(context.codecs()));
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            reader.close();
        }
    }
}
