package io.evenkeel.internal.format.text;

import io.evenkeel.internal.exec.operator.Divisible;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The lines of one split as rows. Confined to the task's thread; closes the lines. */
record TextRecords(LinesOfSplit lines) implements Records<String>, Divisible {

    @Override
    public boolean tryAdvance(Sink<? super String> sink) throws Exception {
        if (!lines.advance()) {
            return false;
        }
        sink.accept(lines.line());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super String> sink) throws Exception {
        LineBatches batches = null;
        for (long count = 1; lines.advance(); count++) {
            if (count == ColumnRows.SINGLE_ROWS_FIRST && sink instanceof ColumnSink columns) {
                batches = new LineBatches(lines, columns);
            }
            if (!sink.accept(lines.line()) || (batches != null && !batches.offer())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean canDetach() {
        return lines.canDetach();
    }

    @Override
    public @Nullable InputSlice detach(long rows, long maxBytes) {
        Function<TaskContext, LinesOfSplit> block = lines.detach(rows, maxBytes);
        return block == null ? null : context -> new TextRecords(block.apply(context));
    }

    @Override
    public long place() {
        return lines.place();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
