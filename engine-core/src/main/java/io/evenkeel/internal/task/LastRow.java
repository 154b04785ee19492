package io.evenkeel.internal.task;

import io.evenkeel.internal.column.ColumnRows;
import io.evenkeel.internal.column.ColumnSink;
import io.evenkeel.internal.column.ComponentReads;
import io.evenkeel.internal.column.FailedRowException;
import io.evenkeel.internal.column.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Remembers the row that a source or a shuffle gave when a task failed, for the message. Confined to the task's thread. */
final class LastRow {

    /**
     * Whether there was a failure. It is asked, though a first failure always finds no: the compiler leaves out what is behind a
     * question that was never asked, and so a row that only a failure would keep need not become an object.
     */
    private boolean isKnown;

    private @Nullable Object row;
    private boolean isPartial;

    /** Watches a stream of rows. */
    Records<Object> watch(Records<Object> rows) {
        return new Watched(rows, false);
    }

    /** The same for rows of which some columns may be empty since nobody looks at them. */
    Records<Object> watchPartial(Records<Object> rows) {
        return new Watched(rows, true);
    }

    /** The row as text, cut where it is long; null if there was none. */
    @Nullable
    String text() {
        Object last = row;
        return last == null
                ? null
                : RowText.of(last) + (isPartial ? " (columns that nobody reads are empty here)" : "");
    }

    private boolean accept(Object next, Sink<? super Object> sink, boolean isOfPartial) throws Exception {
        try {
            return sink.accept(next);
        } catch (Throwable e) {
            keep(next, isOfPartial);
            throw e;
        }
    }

    private void keep(Object failed, boolean isOfPartial) {
        if (!isKnown) {
            isKnown = true;
            row = failed;
            isPartial = isOfPartial;
        }
    }

    private final class Watched implements Records<Object> {

        private final Records<Object> rows;
        private final boolean arePartial;

        Watched(Records<Object> rows, boolean arePartial) {
            this.rows = rows;
            this.arePartial = arePartial;
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            return rows.tryAdvance(next -> LastRow.this.accept(next, sink, arePartial));
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            return sink instanceof ColumnSink columns
                    ? rows.forEachRemaining(new WatchedColumns(columns, arePartial))
                    : rows.forEachRemaining(next -> LastRow.this.accept(next, sink, arePartial));
        }

        @Override
        public long skip(long most) throws Exception {
            return rows.skip(most);
        }

        @Override
        public long place() {
            return rows.place();
        }

        @Override
        public void close() throws IOException {
            rows.close();
        }
    }

    /** The same where rows may come in columns. */
    private final class WatchedColumns implements ColumnSink {

        private final ColumnSink sink;
        private final boolean arePartial;

        WatchedColumns(ColumnSink sink, boolean arePartial) {
            this.sink = sink;
            this.arePartial = arePartial;
        }

        @Override
        public boolean accept(Object next) throws Exception {
            return LastRow.this.accept(next, sink, arePartial);
        }

        @Override
        public int acceptAll(ColumnRows next) throws Exception {
            try {
                return sink.acceptAll(next);
            } catch (FailedRowException e) {
                keep(next.row(e), arePartial);
                throw e.reason();
            }
        }

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            return sink.componentsRead(reads);
        }

        @Override
        public PartsRead partsRead() {
            return sink.partsRead();
        }

        @Override
        public boolean keepsRows() {
            return sink.keepsRows();
        }
    }
}
