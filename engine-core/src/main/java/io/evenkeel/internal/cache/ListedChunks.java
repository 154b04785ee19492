package io.evenkeel.internal.cache;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chunks of a list. Confined to one thread. */
final class ListedChunks implements SerializedBatches {

    private final List<SerializedBatch> chunks;
    private int next;

    ListedChunks(List<SerializedBatch> chunks) {
        this.chunks = chunks;
    }

    @Override
    public @Nullable SerializedBatch next() {
        return next == chunks.size() ? null : chunks.get(next++);
    }

    @Override
    public void close() {
        next = chunks.size();
    }
}
