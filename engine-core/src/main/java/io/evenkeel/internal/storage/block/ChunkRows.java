package io.evenkeel.internal.storage.block;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Decodes the rows of chunks, which it owns. Confined to the task's thread. */
public final class ChunkRows implements Records<Object> {

    private final RowChunks chunks;
    private final CodecRegistry codecs;
    private final ByteReader in = new ByteReader();
    private final BatchSerde blocks = new BatchSerde();
    private Codec<Object> codec;

    /** Gives the rows of the chunk at hand if that is a block of columns. */
    private @Nullable Records<Object> ofBlock;

    private String descriptor = "";
    private int rowsLeft;

    public ChunkRows(RowChunks chunks, CodecRegistry codecs) {
        this.chunks = chunks;
        this.codecs = codecs;
        this.codec = codecs.none();
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        do {
            if (ofBlock == null && rowsLeft > 0) {
                rowsLeft--;
                sink.accept(codec.read(in));
                return true;
            } else if (ofBlock != null && ofBlock.tryAdvance(sink)) {
                return true;
            }
        } while (nextChunk());
        return false;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        do {
            if (ofBlock != null && !ofBlock.forEachRemaining(sink)) {
                return false;
            }
            while (rowsLeft > 0) {
                rowsLeft--;
                if (!sink.accept(codec.read(in))) {
                    return false;
                }
            }
        } while (nextChunk());
        return true;
    }

    private boolean nextChunk() throws IOException {
        RowChunk chunk = chunks.next();
        if (chunk == null) {
            return false;
        }
        if (!chunk.codec().equals(descriptor)) {
            boolean isBlock = chunk.codec().startsWith(RecordLayout.COLUMNS);
            codec = codecs.fromDescriptor(chunk.codec().substring(isBlock ? RecordLayout.COLUMNS.length() : 0));
            descriptor = chunk.codec();
            ofBlock = isBlock ? blocksOf(new Batch(RowType.of(codec))) : null;
        }
        in.reset(chunk.bytes(), 0, chunk.length());
        rowsLeft = chunk.rows();
        return true;
    }

    /** Rows that end with each chunk, and go on with the next. */
    private Records<Object> blocksOf(Batch rows) {
        return new BatchReader(
                () -> {
                    if (rowsLeft == 0) {
                        return null;
                    }
                    blocks.read(in, rowsLeft, 0, rowsLeft, rows);
                    rowsLeft = 0;
                    return rows;
                },
                true);
    }

    @Override
    public void close() throws IOException {
        ofBlock = null;
        rowsLeft = 0;
        chunks.close();
    }
}
