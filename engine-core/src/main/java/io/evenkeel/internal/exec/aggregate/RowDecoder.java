package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/** Decodes the rows of a batch into objects that share nothing, so that the caller may modify them. Confined to one thread. */
final class RowDecoder {

    private final Batch batch;
    private final Codec<Object> codec;
    private final ByteWriter encoded = new ByteWriter(64);
    private final ByteReader reader = new ByteReader();

    RowDecoder(Batch batch) {
        this.batch = batch;
        this.codec = batch.codec();
    }

    @Nullable
    Object decode(int row) {
        encoded.reset();
        batch.write(row, encoded);
        reader.reset(encoded.array(), 0, encoded.position());
        return codec.read(reader);
    }

    /** Returns the encoded length of the row that was decoded last. */
    int length() {
        return encoded.position();
    }
}
