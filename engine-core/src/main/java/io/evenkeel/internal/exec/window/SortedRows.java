package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The rows of one key in their order. They may exceed memory. Confined to the task's thread. */
sealed interface SortedRows extends Closeable {
    long count();

    RowCursor cursor();

    /** Few rows, as objects. */
    final class InMemory implements SortedRows, RowCursor {
        private final @Nullable Object[] rows;
        private final @Nullable Object[] keys;

        /** The index of the row at each position. */
        private final int[] order;

        InMemory(@Nullable Object[] rows, @Nullable Object[] keys, int[] order) {
            this.rows = rows;
            this.keys = keys;
            this.order = order;
        }

        @Override
        public long count() {
            return order.length;
        }

        @Override
        public RowCursor cursor() {
            return this;
        }

        @Override
        public @Nullable Object row(long position) {
            return rows[order[(int) position]];
        }

        @Override
        public @Nullable Object key(long position) {
            return keys[order[(int) position]];
        }

        @Override
        public void close() {}
    }

    /** A range of a sorted batch. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record InBatch(
            IntFunction<@Nullable Object> rows, @Nullable Object[] keys, int start, int end)
            implements SortedRows, RowCursor {
        @Override
        public long count() {
            return (long) end - start;
        }

        @Override
        public RowCursor cursor() {
            return this;
        }

        @Override
        public @Nullable Object row(long position) {
            return rows.apply(start + (int) position);
        }

        @Override
        public @Nullable Object key(long position) {
            return keys[start + (int) position];
        }

        @Override
        public void close() {}
    }

    /** Any number of rows, in a list that spills. A cursor holds one batch. */
    record Spillable(BatchList list, RowDecoder decoder, RowOrder order) implements SortedRows {
        @Override
        public long count() {
            return list.rows();
        }

        @Override
        public RowCursor cursor() {
            return new Cursor();
        }

        @Override
        public void close() throws IOException {
            list.close();
        }

        private final class Cursor implements RowCursor {
            private @Nullable BatchSource batches;
            private IntFunction<@Nullable Object> decoded = position -> null;

            /** The positions of the current batch. */
            private long start;

            private long end;

            private long rowPosition = -1;
            private @Nullable Object row;

            @Override
            public @Nullable Object row(long position) throws IOException {
                if (position != rowPosition) {
                    if (position < start || position >= end) {
                        seek(position);
                    }
                    row = decoded.apply((int) (position - start));
                    rowPosition = position;
                }
                return row;
            }

            @Override
            public @Nullable Object key(long position) throws Exception {
                return order.keyOf(row(position));
            }

            private void seek(long position) throws IOException {
                if (batches == null || position < start) {
                    batches = list.read();
                    end = 0;
                }
                Batch batch;
                do {
                    batch = Objects.requireNonNull(batches.next());
                    start = end;
                    end += batch.size();
                } while (position >= end);
                decoded = decoder.of(batch);
            }
        }
    }
}
