package io.evenkeel.internal.cache;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Deserialises the batches of a cached block. Confined to the task's thread. */
public final class DeserializedRows implements BatchSource {

    private final SerializedBatches input;
    private final CodecRegistry codecs;
    private final BatchSerde serde = new BatchSerde();
    private final ByteReader in = new ByteReader();

    private String descriptor = "";
    private @Nullable Batch batch;

    private DeserializedRows(SerializedBatches input, CodecRegistry codecs) {
        this.input = input;
        this.codecs = codecs;
    }

    /**
     * Returns the rows of serialised batches, and takes ownership of them. Columns that no function reads are not
     * decoded.
     */
    public static Records<Object> of(SerializedBatches input, CodecRegistry codecs) {
        return new BatchReader(new DeserializedRows(input, codecs));
    }

    @Override
    public @Nullable Batch next() throws IOException {
        SerializedBatch serialized = input.next();
        if (serialized == null) {
            return null;
        }
        if (batch == null || !serialized.codec().equals(descriptor)) {
            descriptor = serialized.codec();
            batch = new Batch(RowType.of(codecs.fromDescriptor(descriptor)));
        }
        in.reset(serialized.bytes(), 0, serialized.length());
        serde.deserialize(in, batch);
        return batch;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
