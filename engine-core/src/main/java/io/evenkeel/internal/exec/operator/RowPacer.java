package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.PushListener;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that pass a point of a pipeline, and calls a check at intervals that the check chooses. Confined to the
 * task's thread.
 */
public final class RowPacer {

    /** The result of a check that pauses the rows. The next row is checked again. */
    public static final int PAUSE = 0;

    /** The result of a check that need not be repeated. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Decides whether the rows continue. */
    @FunctionalInterface
    public interface Check {

        /** Returns the number of rows until the next check, or {@link #PAUSE}. */
        int after(long rows);
    }

    private @Nullable Check check;
    private int interval = 1;
    private int countdown = 1;
    private long before;

    /** Sets the check. Without one the rows are only counted. */
    public void checkWith(Check given) {
        check = given;
    }

    /** Counts a row that was passed on. Returns false if the caller must pause, as if its sink wanted no more. */
    public boolean tick() {
        return --countdown > 0 || check();
    }

    /** Counts a batch, as {@link #tick()} counts a row. */
    public boolean tick(int rows) {
        countdown -= rows;
        return countdown > 0 || check();
    }

    /**
     * Offers a batch to a sink, and returns the result of {@link ColumnSink#acceptAll} with a pause applied. Rows that the sink takes
     * one at a time can be paused within the batch.
     */
    public int offer(ColumnRows batch, ColumnSink sink) throws Exception {
        PushListener upstream = batch.pushListener();
        long start = rows();
        int taken = sink.acceptAll(batch.onPush(new PushListener() {
            @Override
            public boolean pushed(int rows, boolean wantsMore) {
                return upstream.pushed(rows, wantsMore && tick(rows));
            }

            @Override
            public boolean passedInColumns(int count) {
                return tick(count) && upstream.passedInColumns(count);
            }

            @Override
            public int rowsAtATime() {
                return Math.min(countdown, upstream.rowsAtATime());
            }
        }));
        int uncounted = taken - (int) (rows() - start);
        return uncounted <= 0 || tick(uncounted) ? taken : ~taken;
    }

    public long rows() {
        return before + interval - countdown;
    }

    private boolean check() {
        before = rows();
        int next = check == null ? NEVER : check.after(before);
        interval = Math.max(1, next);
        countdown = interval;
        return next != PAUSE;
    }
}
