package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Rows that tick a pacer when they are pushed. Batches pass unchanged. Confined to the task's thread. */
public record PacedRows(Records<Object> rows, RowPacer pacer) implements Records<Object> {

    @Override
    public boolean declareReader(Sink<? super Object> reader) {
        return rows.declareReader(reader);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        return rows.tryAdvance(sink);
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        return sink instanceof ColumnSink columns
                ? rows.forEachRemaining(new PacedColumns(columns, pacer))
                : rows.forEachRemaining(row -> sink.accept(row) && pacer.tick());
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

    private record PacedColumns(ColumnSink sink, RowPacer pacer) implements ColumnSink {

        @Override
        public boolean accept(Object row) throws Exception {
            return sink.accept(row) && pacer.tick();
        }

        @Override
        public int acceptAll(ColumnRows batch) throws Exception {
            return pacer.offer(batch, sink);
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
        public boolean encodesStrings() {
            return sink.encodesStrings();
        }
    }
}
