package io.evenkeel.internal.vector;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Flat rows, some at a time. Confined to the task's thread; whoever opened it closes it, which may be done twice. */
public interface BatchSource extends Closeable {
    /** The next rows, from 1 to {@value Batch#MOST_ROWS}, which are good until the next call; null from the end on. */
    @Nullable
    Batch next() throws IOException;

    /** Returns the values of these pairs. Closing the result closes this source. */
    default BatchSource values() {
        return new BatchSource() {
            @Override
            public @Nullable Batch next() throws IOException {
                Batch pairs = BatchSource.this.next();
                return pairs == null ? null : pairs.values();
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
