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

/**
 * The lines of one split as rows. Confined to the task's thread; closes the lines.
 *
 * @param singleRows how many are passed on singly before the first batch
 */
record TextRecords(LinesOfSplit lines, int singleRows) implements Records<String>, Divisible {
    /** A split of this size needs the code for batches anyway, so the JIT need not compile that for single rows too. */
    private static final long LARGE_BYTES = 16 << 20;

    private static final int SINGLE_ROWS_IF_LARGE = 1 << 7;

    static TextRecords of(TextSplit split, LinesOfSplit lines) {
        long bytes = split.pieces().stream()
                .mapToLong(piece -> piece.piece().length())
                .sum();
        return new TextRecords(lines, bytes < LARGE_BYTES ? ColumnRows.SINGLE_ROWS_FIRST : SINGLE_ROWS_IF_LARGE);
    }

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
            if (count == singleRows && sink instanceof ColumnSink columns) {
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
        return block == null ? null : context -> new TextRecords(block.apply(context), singleRows);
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
