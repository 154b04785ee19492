package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes each row for its reducer, as it comes. Confined to the task's thread. */
final class PlainOutput {

    private final PartitionFunction partitioner;
    private final RecordEncoder encoder;
    private final ShuffleRecords writer;
    private final KeyTracker keys;
    private final ByteWriter encoded = new ByteWriter(256);

    PlainOutput(PartitionFunction partitioner, RecordEncoder encoder, ShuffleRecords writer, KeyTracker keys) {

        this.partitioner = partitioner;
        this.encoder = encoder;
        this.writer = writer;
        this.keys = keys;
    }

    /** Returns a writer that passes each encoded row on as a serialised batch of one row. */
    static ShuffleRecords asBatches(ShuffleRecords shuffle) {
        ByteWriter batch = new ByteWriter(0);
        return new ShuffleRecords() {
            @Override
            public void layout(RecordLayout layout) throws IOException {
                shuffle.layout(layout);
            }

            @Override
            public void write(int reducer, byte[] bytes, int offset, int length, int rows) throws IOException {
                batch.reset();
                batch.writeVarInt(1);
                batch.writeBytes(bytes, offset, length);
                shuffle.write(reducer, batch.array(), 0, batch.position(), 1);
            }
        };
    }

    /** Goes on with codecs that take a record. */
    void adopt(@Nullable Object keyOfRow, @Nullable Object valueOfRow) throws IOException {
        if (!encoder.fits(keyOfRow, valueOfRow)) {
            writer.layout(encoder.adopt(keyOfRow, valueOfRow));
        }
    }

    /** Writes one record. */
    void write(@Nullable Object keyOfRow, @Nullable Object valueOfRow, long hash) throws Exception {
        int reducer = partitioner.partition(keyOfRow, hash);
        if (reducer == PartitionFunction.DROPPED) {
            return;
        }
        adopt(keyOfRow, valueOfRow);
        encoded.reset();
        encoder.writeKey(keyOfRow, encoded);
        int keyBytes = encoded.position();
        encoder.writeValue(valueOfRow, encoded);
        keys.saw(hash, encoder.keyCodec(), encoded, keyBytes);
        writer.write(reducer, encoded.array(), 0, encoded.position(), 1);
    }
}
