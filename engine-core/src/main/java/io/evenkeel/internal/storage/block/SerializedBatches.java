package io.evenkeel.internal.storage.block;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Chunks, one after the other. Confined to one thread; closing is idempotent. */
public interface SerializedBatches extends Closeable {

    /** The next chunk, valid until the next call; null at the end. */
    @Nullable
    SerializedBatch next() throws IOException;

    @Override
    void close() throws IOException;
}
