package io.evenkeel.internal.vector;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A stream of batches. Confined to the task's thread. The caller that opened it closes it, and may do so twice. */
public interface BatchSource extends Closeable {
    /**
     * Returns the next 1 to {@value Batch#MAX_ROWS} rows, or null at the end. They are valid until the next call, even if the
     * caller acquires memory and so makes this source spill.
     */
    @Nullable
    Batch next() throws IOException;

    /**
     * Declares that nothing refers to the last batch's flat dictionaries any more, so that the next one may reuse their
     * memory.
     */
    default void recycle() {}

    /** Returns the values of these pairs. Closing the result closes this source. */
    default BatchSource values() {
        return new BatchSource() {
            @Override
            public @Nullable Batch next() throws IOException {
                Batch pairs = BatchSource.this.next();
                return pairs == null ? null : pairs.values();
            }

            @Override
            public void recycle() {
                BatchSource.this.recycle();
            }

            @Override
            public void close() throws IOException {
                BatchSource.this.close();
            }
        };
    }

    @Override
    default void close() throws IOException {}
}
