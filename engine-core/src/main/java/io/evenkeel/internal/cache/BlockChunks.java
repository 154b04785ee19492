package io.evenkeel.internal.cache;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.record.Records;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads an in-memory block as encoded chunks, whatever its representation. Confined to one thread; the creator pins the
 * block.
 */
final class BlockChunks implements SerializedBatches {

    private final MemoryBlock form;
    private final BatchSerializer encoder;
    private final Records<Object> rows;
    private final Runnable onClose;
    private byte[] buffer = new byte[0];
    private int next;

    private boolean closed;

    /**
     * @param onClose releases the pin
     */
    BlockChunks(MemoryBlock form, CodecRegistry codecs, int chunkBytes, Runnable onClose) {
        this.form = form;
        this.encoder = new BatchSerializer(codecs, chunkBytes, () -> {});
        this.rows = new BatchRows(form instanceof MemoryBlock.Rows kept ? kept.batches() : List.of(), () -> {});
        this.onClose = onClose;
    }

    @Override
    public @Nullable SerializedBatch next() {
        if (closed) {
            return null;
        }
        if (form instanceof MemoryBlock.Chunks encoded) {
            return next == encoded.chunks().size() ? null : encoded.chunks().get(next++);
        } else if (form instanceof MemoryBlock.Slabs slabs) {
            return next == slabs.parts().size()
                    ? null
                    : copied(slabs, slabs.parts().get(next++));
        }
        return encoded();
    }

    private SerializedBatch copied(MemoryBlock.Slabs slabs, MemoryBlock.Slabs.Part part) {
        if (buffer.length < part.length()) {
            buffer = new byte[part.length()];
        }
        slabs.copy(part, buffer);
        return new SerializedBatch(part.codec(), part.rows(), buffer, part.length());
    }

    private @Nullable SerializedBatch encoded() {
        List<SerializedBatch> one = new ArrayList<>(1);
        try {
            encoder.serialize(rows, chunk -> !one.add(chunk));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("no function is called for cached rows", e);
        }
        return one.isEmpty() ? null : one.get(0);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            onClose.run();
        }
    }
}
