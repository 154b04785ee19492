package io.evenkeel.internal.checkpoint;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;

/** Decodes the rows of one file of a checkpoint. Confined to the task's thread. */
final class CheckpointRows implements Records<Object> {

    private final CheckpointChunks chunks;
    private final CodecRegistry codecs;
    private final ByteReader in = new ByteReader();
    private Codec<Object> codec;
    private int remaining;

    /** Takes ownership of the chunks. */
    CheckpointRows(CheckpointChunks chunks, CodecRegistry codecs) {
        this.chunks = chunks;
        this.codecs = codecs;
        this.codec = codecs.none();
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!advance()) {
            return false;
        }
        sink.accept(codec.read(in));
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (advance()) {
            if (!sink.accept(codec.read(in))) {
                return false;
            }
        }
        return true;
    }

    private boolean advance() throws IOException {
        if (remaining == 0) {
            RowChunk chunk = chunks.next();
            if (chunk == null) {
                return false;
            }
            codec = codecs.fromDescriptor(chunk.codec());
            in.reset(chunk.bytes(), 0, chunk.length());
            remaining = chunk.rows();
        }
        remaining--;
        return true;
    }

    @Override
    public void close() throws IOException {
        remaining = 0;
        chunks.close();
    }
}
