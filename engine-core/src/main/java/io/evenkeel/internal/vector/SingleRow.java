package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import org.jspecify.annotations.Nullable;

/** A batch of one row that is replaced again and again, without allocating for each. Confined to one thread. */
public final class SingleRow {

    /** The dictionaries of the batch are replaced when the rows have added this much to them. */
    private static final int MAX_BYTES = 1 << 13;

    private final Batch batch;
    private final ColumnWriter writer;
    private long bytes;

    public SingleRow(RowType type) {
        this.batch = new Batch(type);
        this.writer = ColumnWriter.of(batch);
        writer.reset();
    }

    /** Returns the batch with a copy of an object as its row, valid until the next call; null if the row type rejects the object. */
    public @Nullable Batch of(@Nullable Object row) {
        if (bytes > MAX_BYTES) {
            writer.reset();
            bytes = 0;
        }
        long written = writer.write(row, 0);
        bytes += written < 0 ? MAX_BYTES + 1 : written + Integer.BYTES; // an empty value has an offset too
        batch.size(1);
        return written < 0 ? null : batch;
    }
}
