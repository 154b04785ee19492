package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.RowColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import org.jspecify.annotations.Nullable;

/** Ends a pipeline in files. Records, beans and {@code Row}s that arrive in columns stay in them. Confined to the task's thread. */
abstract class FileSink<T> implements ColumnSink {
    private static final int CHECK_EVERY = 1 << 12;

    private final TaskContext context;
    private long rowCount;

    /** The last columnar input, and the filter for input like it; null if such input is written row by row. */
    private @Nullable ColumnRows last;

    private @Nullable RowFilter filter;

    /** The test of that input if it has {@code Row}s. */
    private @Nullable RowColumns rowColumns;

    FileSink(TaskContext context) {
        this.context = context;
    }

    abstract void write(T row) throws Exception;

    abstract void writeAll(SelectedRows rows) throws Exception;

    /** Writes all rows of a partition, and returns their number. */
    @SuppressWarnings("unchecked") // the sink takes rows of any class
    final long drain(Records<T> rows, RowFormat<T> format) throws Exception {
        ((Records<Object>) rows).forEachRemaining(format.encodesColumns() ? this : row -> accept(row));
        return rowCount;
    }

    @Override
    @SuppressWarnings("unchecked") // the rows have the user's declared type
    public final boolean accept(Object row) throws Exception {
        write((T) row);
        if (++rowCount % CHECK_EVERY == 0) {
            context.checkCancelled();
        }
        return true;
    }

    @Override
    public final int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(last)) {
            last = rows;
            rowColumns = RowColumns.of(rows.records().form()).orElse(null);
            filter = !rows.isMapped()
                            && (rowColumns != null
                                    || (rows.records().form() instanceof RowForm.Struct struct
                                            && struct.hasPlainProperties()))
                    ? RowFilter.of(rows).orElse(null)
                    : null;
        }
        RowFilter columnar = filter;
        if (columnar == null) {
            return rows.push(this);
        }
        rowCount += columnar.forEach(rows, (positions, count) -> write(rows, positions, count));
        context.checkCancelled();
        return rows.size();
    }

    private void write(ColumnRows rows, int[] positions, int count) throws Exception {
        SelectedRows selected = new SelectedRows(rows.readOnly(), positions, 0, count);
        if (rowColumns == null || rowColumns.accepts(rows.columns(), positions, count)) {
            writeAll(selected);
        } else {
            selected.<T, Exception>writeEach(this::write);
        }
    }

    @Override
    public final boolean encodesStrings() {
        return true;
    }
}
