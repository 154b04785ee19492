package io.evenkeel.internal.format.json;

import io.evenkeel.file.BadRow;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.scan.BatchedRows;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanRecords;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.LinesOfSplit;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects on the lines of one split. Confined to the task's thread; closes what it opened. */
final class JsonRecords<R> implements ScanRecords<R> {

    private final LinesOfSplit lines;
    private final JsonObjects<R> objects;
    private @Nullable List<PathColumn> columns;
    private final BadRows badRows;
    private final TaskContext context;

    /** The rows that are read in batches; null if they are read one at a time. */
    private final @Nullable BatchedRows batches;

    /** The column reader of the open file, and the name of that file. */
    private @Nullable LineColumns plain;

    private @Nullable String file;

    /** Whether the last line was a valid object, even if it was filtered out. */
    private boolean wasValid;

    JsonRecords(LinesOfSplit lines, JsonObjects<R> objects, BadRows badRows, TaskContext context) {
        this.lines = lines;
        this.objects = objects;
        this.badRows = badRows;
        this.context = context;
        this.batches =
                objects.newBatch().map(batch -> new BatchedRows(batch, context)).orElse(null);
    }

    @Override
    public @Nullable BatchedRows batches() {
        return batches;
    }

    @Override
    public boolean forEachRemaining(Sink<? super R> sink) throws Exception {
        @SuppressWarnings("unchecked") // the rows are records of the class that was asked for
        Sink<Object> any = (Sink<Object>) sink;
        // The column reader is faster than the parser even if every row becomes an object.
        if (batches != null && !batches.pushAllToColumnSink(any, this::fill)) {
            return false;
        }
        plain = null;
        file = null;
        while (lines.advance()) {
            R row = row(lines.line());
            if (row != null && !sink.accept(row)) {
                return false;
            }
        }
        return true;
    }

    /** Fills the batch; returns false at the end. Reading a single line opens files. */
    private boolean fill(ScanBatch rows) throws IOException {
        while (rows.room() > 0) {
            if (plain != null && lines.isBetweenLines() && (plain.read(lines) > 0 || lines.refill(Slices.SLACK))) {
                continue;
            }
            if (!lines.advance()) {
                plain = null;
                return false;
            }
            R row = row(lines.line());
            if (row != null) {
                rows.add(row);
            }
            if (!lines.file().equals(file)) {
                file = wasValid ? lines.file() : null;
                plain = wasValid ? objects.columns(rows).orElse(null) : null;
            }
        }
        return true;
    }

    /** Returns the row of a line; null if the line is blank or bad, or is read again with other boundaries. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private @Nullable R row(String line) {
        wasValid = false;
        if (line.isBlank()) {
            return null;
        }
        try {
            if (lines.columns() != columns) {
                columns = lines.columns();
                objects.startFile(columns);
            }
            R row = objects.read(line);
            wasValid = true;
            return row;
        } catch (BadValueException e) {
            if (lines.rescan()) {
                return null;
            }
            badRows.take(
                    e.requireSkippable(new BadRow(lines.file(), lines.linePlace(), e.field(), e.value(), e.reason())));
            context.counters().addMalformedInputs(1);
            return null;
        }
    }

    @Override
    public long place() {
        return lines.place();
    }

    @Override
    public void close() throws IOException {
        plain = null;
        lines.close();
    }
}
