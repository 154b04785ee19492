package io.evenkeel.internal.checkpoint;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Encodes rows into chunks: with the codec of the first row's class and, from the first row that this codec rejects,
 * with the tagged codec, which accepts any row. A chunk ends after the row that fills it.
 *
 * <p>Confined to one thread.
 */
final class RowChunkEncoder {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final CodecRegistry codecs;

    private final ByteWriter out = new ByteWriter(4096);
    private @Nullable Codec<Object> codec;
    private int rows;

    RowChunkEncoder(CodecRegistry codecs) {
        this.codecs = codecs;
    }

    /** Returns whether the row can be added to the current chunk; if not, call {@link #finish} first. */
    boolean takes(@Nullable Object row) {
        return rows == 0 || (out.position() < CHUNK_BYTES && codec != null && codec.accepts(row));
    }

    /** Adds a row that {@link #takes} allows. */
    @SuppressWarnings("NullAway") // a codec that accepts null writes null
    void add(@Nullable Object row) {
        Codec<Object> writing = codec;
        if (writing == null) {
            writing = codecs.forValue(row);
        } else if (!writing.accepts(row)) {
            writing = codecs.tagged();
        }
        codec = writing;
        writing.write(row, out);
        rows++;
    }

    /** Returns whether the current chunk is empty. */
    boolean isEmpty() {
        return rows == 0;
    }

    /** Ends the current chunk, which must hold a row. */
    RowChunk finish() {
        Codec<Object> written = codec;
        if (written == null || rows == 0) {
            throw new IllegalStateException("the chunk holds no row");
        }
        RowChunk chunk = new RowChunk(written.descriptor(), rows, out.toByteArray(), out.position());
        out.reset();
        rows = 0;
        return chunk;
    }
}
