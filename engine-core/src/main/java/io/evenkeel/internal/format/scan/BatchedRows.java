package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Sink;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Rows that a reader puts into columns, on their way to a sink. Rows come before the failure that the reader met behind them,
 * and what a sink did not want any more is there for the next one. Confined to the task's thread.
 */
public final class BatchedRows {

    /** A sink that takes no rows so often, one time after the other, gets them one by one from then on. */
    private static final int MOST_REFUSALS = 2;

    private final OpenRecords open;
    private @Nullable ColumnRows batch;
    private int next;
    private @Nullable Exception failure;
    private int refusals;

    /** For whom only some components are read. */
    private @Nullable ColumnSink readFor;

    /** How many rows there were in the batches before. */
    private long before;

    public BatchedRows(OpenRecords open) {
        this.open = open;
    }

    /** Reads rows into columns. */
    @FunctionalInterface
    public interface Reader {

        /** Puts as many rows there as there is room for; false if these were the last ones. */
        boolean fill(OpenRecords rows) throws IOException;
    }

    /**
     * Gives a sink the rows of a reader as long as it takes them in columns. Where it doesn't, or is no such sink, the reader goes
     * on by itself behind those that were given.
     *
     * @return false if the sink said "enough"
     */
    public boolean push(Sink<? super Object> sink, Reader reader) throws Exception {
        if (!give(sink)) {
            return false;
        }
        return !(sink instanceof ColumnSink) || push(sink, reader, MOST_REFUSALS);
    }

    /** The same for a reader that has no other way: gives all its rows, to whatever sink. */
    public boolean pushAll(Sink<? super Object> sink, Reader reader) throws Exception {
        return give(sink) && push(sink, reader, Integer.MAX_VALUE);
    }

    /** Leaves out from the first row on what a sink does not look at, for a reader to which beginning a column costs much. */
    public void beginFor(Sink<? super Object> sink) {
        if (given() == 0 && batch == null && sink instanceof ColumnSink columns) {
            open.readFor(columns);
        }
    }

    /** How many rows were given. */
    public long given() {
        return before + next;
    }

    private boolean push(Sink<? super Object> sink, Reader reader, int mostRefusals) throws Exception {
        boolean hasMore = true;
        while (hasMore && refusals < mostRefusals) {
            try {
                hasMore = reader.fill(open);
            } catch (IOException | RuntimeException e) {
                failure = e; // it is thrown when all rows before it were given
            }
            if (!give(sink)) {
                return false;
            }
        }
        return true;
    }

    /** Gives all that were read; false if the sink said "enough". */
    private boolean give(Sink<? super Object> sink) throws Exception {
        ColumnSink columns = sink instanceof ColumnSink known ? known : null;
        if (!giveOn(sink, null)) {
            return false;
        }
        if (open.size() > 0) {
            batch = open.rows();
            next = 0;
            if (!giveOn(sink, columns)) {
                return false;
            }
        }
        Exception met = failure;
        if (met != null) {
            failure = null;
            throw met;
        }
        return true;
    }

    private boolean giveOn(Sink<? super Object> sink, @Nullable ColumnSink columns) throws Exception {
        ColumnRows given = batch;
        if (given == null) {
            return true;
        }
        if (columns != null) {
            int before = next;
            next = given.size() - next < ColumnRows.FEWEST_ROWS ? next : given.offer(next, columns);
            refusals = next == before ? refusals + 1 : 0;
            if (next == given.size() && columns != readFor) {
                open.readFor(columns);
                readFor = columns;
            }
        }
        boolean wantsMore = next >= 0 && (columns == null ? giveEach(given, sink) : giveRest(given, sink));
        next = next < 0 ? ~next : next;
        if (next == given.size()) {
            before += next;
            next = 0;
            batch = null;
            open.clear();
        }
        return wantsMore;
    }

    private boolean giveRest(ColumnRows given, Sink<? super Object> sink) throws Exception {
        int reached = given.pushEach(next, sink);
        next = reached < 0 ? ~reached : reached;
        return reached >= 0;
    }

    /** Somebody may ask at each row how many were given. */
    @SuppressWarnings("NullAway") // rows may be null
    private boolean giveEach(ColumnRows given, Sink<? super Object> sink) throws Exception {
        while (next < given.size()) {
            if (!sink.accept(given.row(next++))) {
                return false;
            }
        }
        return true;
    }
}
