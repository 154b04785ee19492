package io.evenkeel.internal.cache;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chunks of a list. Confined to one thread. */
final class ListedChunks implements SerializedBatches {

    private final List<SerializedBatch> chunks;
    private final Closeable onClose;
    private int next;

    ListedChunks(List<SerializedBatch> chunks) {
        this(chunks, () -> {});
    }

    /** @param onClose is closed with the chunks; its close must be idempotent */
    ListedChunks(List<SerializedBatch> chunks, Closeable onClose) {
        this.chunks = chunks;
        this.onClose = onClose;
    }

    @Override
    public @Nullable SerializedBatch next() {
        return next == chunks.size() ? null : chunks.get(next++);
    }

    @Override
    public void close() throws IOException {
        next = chunks.size();
        onClose.close();
    }
}
