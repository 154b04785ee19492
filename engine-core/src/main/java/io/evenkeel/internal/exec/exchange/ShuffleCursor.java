package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;

/**
 * Presents batches of pairs as encoded rows. After {@link #next} the caller reads or skips the key and then the value from
 * {@link #in}. Confined to the task's thread.
 */
public final class ShuffleCursor implements Closeable {

    private final BatchSource input;
    private final ByteReader in = new ByteReader();
    private final ByteWriter rows = new ByteWriter(0);
    private final Codec<Object> keyCodec;
    private final Codec<Object> valueCodec;
    private int left;

    ShuffleCursor(BatchSource input, Codec<Object> keyCodec, Codec<Object> valueCodec) {
        this.input = input;
        this.keyCodec = keyCodec;
        this.valueCodec = valueCodec;
    }

    /** Moves to the next row, and returns false at the end. */
    public boolean next() throws IOException {
        if (left == 0) {
            Batch pairs = input.next();
            if (pairs == null) {
                return false;
            }
            rows.reset();
            for (left = 0; left < pairs.size(); left++) {
                pairs.write(left, rows);
            }
            in.reset(rows.array(), 0, rows.position());
        }
        left--;
        return true;
    }

    /** Returns to the current row, which starts at an offset. */
    public void back(int start) {
        in.reset(in.array(), start, in.position() + in.remaining() - start);
        left++;
    }

    public ByteReader in() {
        return in;
    }

    public Codec<Object> keyCodec() {
        return keyCodec;
    }

    public Codec<Object> valueCodec() {
        return valueCodec;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
