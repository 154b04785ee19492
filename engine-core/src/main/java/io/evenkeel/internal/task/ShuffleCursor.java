package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.read.Chunk;
import io.evenkeel.internal.read.ChunkReader;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/**
 * Walks over the encoded records that a reducer gets from one shuffle. After {@link #next} the caller reads or skips the
 * key and then the value from {@link #in}, by the codecs of the moment. Confined to the task's thread.
 */
final class ShuffleCursor implements Closeable {

    private final ChunkReader reader;
    private final CodecRegistry codecs;
    private final TaskContext context;
    private final ByteReader in = new ByteReader();
    private @Nullable RecordLayout layout;
    private Codec<Object> keyCodec;
    private Codec<Object> valueCodec;
    private @Nullable Chunk chunk;
    private int left;

    private final BatchSerde blocks = new BatchSerde();
    private final ByteWriter rows = new ByteWriter(0);
    private @Nullable Batch flat;

    /** Whether the records that are left lie in {@link #flat}. */
    private boolean isInColumns;

    ShuffleCursor(ChunkReader reader, TaskContext context) {
        this.reader = reader;
        this.codecs = context.codecs();
        this.context = context;
        this.keyCodec = codecs.none();
        this.valueCodec = codecs.none();
    }

    /** Stands before the next record; false at the end. */
    boolean next() {
        while (left == 0) {
            if (!nextChunk()) {
                return false;
            }
        }
        if (isInColumns) {
            toRows();
        }
        left--;
        return true;
    }

    /** Takes the next records, of one chunk, as flat pairs of the codecs of the moment; null at the end. Not after {@link #next}. */
    @Nullable
    Batch nextFlat() {
        while (left == 0) {
            if (!nextChunk()) {
                return null;
            }
        }
        Batch pairs = flat();
        if (!isInColumns) {
            pairs.readAll(in, Math.min(left, Batch.MOST_ROWS));
        }
        left -= pairs.size();
        return pairs;
    }

    private Batch flat() {
        if (flat == null) {
            flat = Batch.ofPairs(keyCodec, valueCodec);
        }
        return flat;
    }

    /** Writes the records of a block one behind the other. */
    private void toRows() {
        Batch pairs = flat();
        rows.reset();
        for (int row = 0; row < pairs.size(); row++) {
            pairs.write(row, rows);
        }
        in.reset(rows.array(), 0, rows.position());
        isInColumns = false;
    }

    private boolean nextChunk() {
        Chunk last = chunk;
        if (last != null && last.to() == last.records() && in.remaining() != 0) {
            throw reader.failure(
                    last, in.remaining() + " bytes are left behind the last of " + last.records() + " records", null);
        }
        context.checkCancelled();
        Chunk read = reader.next();
        chunk = read;
        if (read == null) {
            return false;
        }
        in.reset(read.bytes(), read.offset(), read.length());
        left = read.to() - read.from();
        if (!read.layout().equals(layout)) {
            layout = read.layout();
            keyCodec = codecs.fromDescriptor(read.layout().keyCodec());
            valueCodec = codecs.fromDescriptor(read.layout().inRows().valueCodec());
            flat = null;
        }
        isInColumns = read.layout().isInColumns();
        if (isInColumns) {
            blocks.read(in, read.records(), read.from(), read.to(), flat());
            return true;
        }
        for (int skipped = 0; skipped < read.from(); skipped++) {
            keyCodec.skip(in);
            valueCodec.skip(in);
        }
        return true;
    }

    /** Stands again before the record that {@link #next} came to, which begins there. */
    void back(int start) {
        in.reset(in.array(), start, in.position() + in.remaining() - start);
        left++;
    }

    ByteReader in() {
        return in;
    }

    Codec<Object> keyCodec() {
        return keyCodec;
    }

    Codec<Object> valueCodec() {
        return valueCodec;
    }

    @Override
    public void close() {
        reader.close();
    }
}
