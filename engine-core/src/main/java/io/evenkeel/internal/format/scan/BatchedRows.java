package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Passes the batches that a reader fills to a sink. If the reader fails, the rows before the failure are delivered
 * first. Rows that one sink did not want remain for the next. Confined to the task's thread.
 */
public final class BatchedRows {

    /** A sink that declines this many batches in a row gets single rows from then on, unless columns are pruned. */
    private static final int MAX_REJECTIONS = 2;

    private final ScanBatch open;
    private @Nullable ColumnRows batch;

    /** Creates the rows of {@link #batch} for sinks that take no batches; null before the first of them. */
    private @Nullable IntFunction<@Nullable Object> singleRows;

    private int next;
    private @Nullable Exception failure;
    private int rejections;

    /** Whether the last batch was accepted. A short one then follows it, as a single row can make an operator box its state. */
    private boolean takesBatches;

    /** The sink for which columns are pruned. */
    private @Nullable ColumnSink readFor;

    /** Whether columns are pruned for a reader that pulls its rows. */
    private boolean isDeclared;

    /** The number of rows in earlier batches. */
    private long before;

    /** Creates the rows of a scan, and accounts for its dictionaries if the task can. */
    public BatchedRows(ScanBatch open, TaskContext context) {
        this.open = open;
        open.accountTo(context);
    }

    /** Fills vectors with rows. */
    @FunctionalInterface
    public interface Reader {

        /** Adds as many rows as fit. Returns false at the end of the input. */
        boolean fill(ScanBatch rows) throws IOException;
    }

    /**
     * Passes a reader's rows to a sink for as long as that accepts batches. The caller then continues row by row.
     *
     * @return false if the sink wants no more
     */
    public boolean push(Sink<? super Object> sink, Reader reader) throws Exception {
        if (!deliver(sink)) {
            return false;
        }
        return !(sink instanceof ColumnSink || isDeclared) || push(sink, reader, MAX_REJECTIONS);
    }

    /** Passes all rows to any sink, for a reader that cannot continue row by row. */
    public boolean pushAll(Sink<? super Object> sink, Reader reader) throws Exception {
        return deliver(sink) && push(sink, reader, Integer.MAX_VALUE);
    }

    /**
     * Passes on the next row if it is in the middle of a batch whose rows are delivered one by one.
     * Otherwise returns false, and the caller pushes the row.
     */
    @SuppressWarnings("NullAway") // rows may be null
    boolean tryPull(Sink<? super Object> sink) throws Exception {
        IntFunction<@Nullable Object> rows = singleRows;
        if (rows == null || batch == null || next + 1 >= batch.size()) {
            return false;
        }
        sink.accept(rows.apply(next++));
        return true;
    }

    /** Prunes columns from the first row on, for a reader to which opening a column is expensive. */
    public void beginFor(Sink<?> sink) {
        if (given() == 0 && batch == null && sink instanceof ColumnSink columns) {
            open.readFor(columns);
        }
    }

    /** Prunes columns for {@link ScanRecords#declareReader}. If any are, all sinks read from batches. */
    boolean declareReader(Sink<?> reader) {
        beginFor(reader);
        isDeclared = open.isPruned();
        return isDeclared;
    }

    /** Removes rows that were read and not delivered. Once there are none, the reader can detach those after them. */
    public List<Object> takeUndelivered() throws Exception {
        List<Object> rows = new ArrayList<>();
        deliverPiece(rows::add);
        return rows;
    }

    /** Returns the number of rows that were delivered. */
    public long given() {
        return before + next;
    }

    /** Returns the position in its batch of the row that a sink is given, if that takes no batches. */
    public int position() {
        return open.firstPosition() + next - 1;
    }

    /** Works like {@link #push(Sink, Reader)}, but reads to the end for a column sink even if that rejects batches. */
    public boolean pushAllToColumnSink(Sink<? super Object> sink, Reader reader) throws Exception {
        return (sink instanceof ColumnSink || isDeclared) ? pushAll(sink, reader) : deliver(sink);
    }

    private boolean push(Sink<? super Object> sink, Reader reader, int maxRejections) throws Exception {
        boolean hasMore = true;
        while (hasMore && (rejections < maxRejections || open.isPruned())) {
            try {
                hasMore = reader.fill(open);
            } catch (IOException | RuntimeException e) {
                failure = e; // thrown after the rows before it were delivered
            }
            if (!deliver(sink)) {
                return false;
            }
        }
        return true;
    }

    /** Delivers all rows that were read. Returns false if the sink wants no more. */
    private boolean deliver(Sink<? super Object> sink) throws Exception {
        boolean wantsMore = deliverPiece(sink);
        while (wantsMore && open.size() > 0) {
            wantsMore = deliverPiece(sink);
        }
        return wantsMore;
    }

    private boolean deliverPiece(Sink<? super Object> sink) throws Exception {
        ColumnSink columns = sink instanceof ColumnSink known ? known : null;
        if (!deliverBatch(sink, null)) {
            return false;
        }
        if (open.size() > 0) {
            batch = open.rows();
            next = 0;
            if (!deliverBatch(sink, columns)) {
                return false;
            }
        } else if (open.room() == 0) {
            open.clear(); // the values of skipped rows have filled it
        }
        Exception met = failure;
        if (met != null && open.size() == 0) {
            failure = null;
            throw met;
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private boolean deliverBatch(Sink<? super Object> sink, @Nullable ColumnSink columns) throws Exception {
        ColumnRows given = batch;
        if (given == null) {
            return true;
        }
        if (columns != null && given.size() - next >= (takesBatches ? 1 : ColumnRows.FEWEST_ROWS)) {
            int before = next;
            next = given.offer(next, columns);
            takesBatches = next != before;
            rejections = takesBatches ? 0 : rejections + 1;
        }
        boolean wantsMore = next >= 0 && (columns == null ? deliverEach(given, sink) : deliverRest(given, sink));
        next = next < 0 ? ~next : next;
        if (next == given.size()) {
            if (columns != null && wantsMore && columns != readFor) {
                open.readFor(columns);
                readFor = columns;
            }
            before += next;
            next = 0;
            batch = null;
            singleRows = null;
            open.clear();
        }
        return wantsMore;
    }

    private boolean deliverRest(ColumnRows given, Sink<? super Object> sink) throws Exception {
        int reached = given.pushEach(next, sink);
        next = reached < 0 ? ~reached : reached;
        return reached >= 0;
    }

    /** Keeps {@link #given} exact at each row, because the sink may ask for it. */
    @SuppressWarnings("NullAway") // rows may be null
    private boolean deliverEach(ColumnRows given, Sink<? super Object> sink) throws Exception {
        IntFunction<@Nullable Object> rows = singleRows == null ? given.byPosition() : singleRows;
        singleRows = rows;
        while (next < given.size()) {
            if (!sink.accept(rows.apply(next++))) {
                return false;
            }
        }
        return true;
    }
}
