package io.evenkeel.internal.cache;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one chunk ahead, to detect a missing file or a corrupt first chunk before any row is used, and reports later
 * corruption. Confined to one thread.
 */
final class WatchedChunks implements SerializedBatches {

    private final BlockId block;
    private final SerializedBatches chunks;
    private final Consumer<Exception> onDamage;
    private @Nullable SerializedBatch first;

    private WatchedChunks(
            BlockId block, SerializedBatches chunks, Consumer<Exception> onDamage, @Nullable SerializedBatch first) {
        this.block = block;
        this.chunks = chunks;
        this.onDamage = onDamage;
        this.first = first;
    }

    /**
     * Reads the first chunk.
     *
     * @param onDamage is called when a later one can't be read
     * @throws IOException if the first can't be read; the chunks are closed then
     */
    static SerializedBatches of(BlockId block, SerializedBatches chunks, Consumer<Exception> onDamage)
            throws IOException {
        try {
            return new WatchedChunks(block, chunks, onDamage, chunks.next());
        } catch (IOException | RuntimeException e) {
            chunks.close();
            throw e;
        }
    }

    @Override
    public @Nullable SerializedBatch next() throws IOException {
        SerializedBatch ready = first;
        if (ready != null) {
            first = null;
            return ready;
        }
        try {
            return chunks.next();
        } catch (ClosedChannelException e) {
            throw e; // interrupted: nothing is wrong with the file
        } catch (EngineException e) {
            onDamage.accept(e);
            throw e;
        } catch (IOException e) {
            onDamage.accept(e);
            throw new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    block.name() + " can't be read to its end: " + e.getMessage() + ". Its rows are recomputed.",
                    e);
        }
    }

    @Override
    public void close() throws IOException {
        first = null;
        chunks.close();
    }
}
