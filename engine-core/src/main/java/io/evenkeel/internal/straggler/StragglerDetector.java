package io.evenkeel.internal.straggler;

import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the progress of a task at one split point, and decides whether the task is a straggler. It uses CPU time unless
 * the functions wait, so that a busy machine makes no stragglers. Confined to the task's thread.
 */
public final class StragglerDetector {

    /** Checks are about this far apart, within {@link #MAX_INTERVAL_ROWS}. */
    private static final long CHECK_NANOS = 200_000;

    private static final int MAX_INTERVAL_ROWS = 1 << 10;

    /** Windows grow with the age of the task, because reading the CPU clock is a system call. */
    private static final long MAX_WINDOW_NANOS = 20_000_000;

    /**
     * While rows cost less than the first duration, windows are merged up to the second. The rules that count rows are
     * still checked after each one.
     */
    private static final long CHEAP_ROW_NANOS = 250;

    private static final long CHEAP_WINDOW_NANOS = 8_000_000;

    /** This many remaining rows are worth a split before their cost is known. */
    private static final long MANY_ROWS = 1 << 16;

    /** With two slots, only a task that has all of the input has twice the share of a slot. */
    private static final double MOST_OF_INPUT = 0.75;

    /** Multiples of the settings: for a split while no slot is idle, for unknown remaining rows, and without other tasks. */
    private static final int WHILE_BUSY = 4;

    private static final int UNKNOWN_REMAINDER = 10;
    private static final int ALONE = 25;

    /** A slice is worth its setup from the first duration on, and keeps a borrowed slot for at most the second. */
    private static final long MIN_SLICE_NANOS = 500_000;

    private static final long MAX_SLICE_NANOS = 50_000_000;
    private static final long MIN_UNTIMED_SLICE_ROWS = 1 << 12;
    private static final long MAX_SLICE_ROWS = 1 << 16;

    private final ExecutorLoad load;
    private final StageHistory history;
    private final int point;
    private final double inputShare;
    private final LongSupplier wallClock;
    private final LongSupplier cpuClock;
    private RowRate wall = new RowRate();
    private RowRate cpu = new RowRate();

    private boolean isStarted;

    /** Whether the first rows came without a long remainder. */
    private boolean hasBegunSmall;

    private int interval = 1;
    private long remaining = -1;
    private long checkedNanos;
    private long checkedRows;
    private long newsNanos;
    private long windowNanos;
    private long windowCpuNanos;
    private long windowRows;

    /**
     * Creates a detector.
     *
     * @param point the number of the split point within its task
     * @param inputShare the task's share of its stage's input, or 0 if that is small or unknown
     */
    public StragglerDetector(
            ExecutorLoad load,
            StageHistory history,
            int point,
            double inputShare,
            LongSupplier wallClock,
            LongSupplier cpuClock) {
        this.load = load;
        this.history = history;
        this.point = point;
        this.inputShare = inputShare;
        this.wallClock = wallClock;
        this.cpuClock = cpuClock;
    }

    /**
     * Records the progress, and returns whether {@link #diagnose} may have a new answer.
     *
     * @param remainingRows -1 if unknown
     */
    public boolean observe(long rows, long remainingRows) {
        long now = wallClock.getAsLong();
        boolean isNews = !isStarted || (remainingRows > remaining && remainingRows >= MANY_ROWS);
        remaining = remainingRows;
        hasBegunSmall |= checkedRows == 0 && remainingRows < 0;
        if (isStarted) {
            long fitting = (rows - checkedRows) * CHECK_NANOS / Math.max(1, now - checkedNanos);
            interval = (int) Math.max(1, Math.min(fitting, Math.min(4L * interval, MAX_INTERVAL_ROWS)));
        }
        checkedNanos = now;
        checkedRows = rows;
        long window = Math.min(MAX_WINDOW_NANOS, RowRate.MIN_WINDOW_NANOS + cpu.spentNanos() / 16);
        if (isStarted && now - newsNanos < window) {
            return isNews;
        }
        newsNanos = now;
        if (isStarted && now - windowNanos < Math.min(CHEAP_WINDOW_NANOS, CHEAP_ROW_NANOS * (rows - windowRows))) {
            return true;
        }
        // A short task never reads the CPU clock: the first window counts in wall time, and one slow window is ignored.
        long cpuNow = isStarted ? cpuClock.getAsLong() : -1;
        if (isStarted) {
            wall.add(now - windowNanos, rows - windowRows);
            cpu.add(windowCpuNanos < 0 ? now - windowNanos : cpuNow - windowCpuNanos, rows - windowRows);
        }
        isStarted = true;
        windowNanos = now;
        windowCpuNanos = cpuNow;
        windowRows = rows;
        return true;
    }

    /** Forgets the measurements, which a split has distorted. */
    public void restart() {
        isStarted = false;
        wall = new RowRate();
        cpu = new RowRate();
    }

    /** Returns the number of rows until the next observation. */
    public int interval() {
        return interval;
    }

    /** Returns the current time per row, or 0 if it is not known yet. */
    public double nanosPerRow(boolean waits) {
        return (waits ? wall : cpu).nanosPerRow();
    }

    /** Returns the time that the current rate was measured over. */
    public long spentNanos(boolean waits) {
        return (waits ? wall : cpu).spentNanos();
    }

    /** Returns whether the task is a straggler by either clock, unless another task has found that the functions do not wait. */
    public boolean isSuspect() {
        return diagnose(false).isPresent()
                || (history.mayWait(point) && diagnose(true).isPresent());
    }

    /**
     * Records for the other tasks of the stage that wall time is no reason to analyse the functions after this point.
     */
    public void noteNoWaiting() {
        history.noteNoWaiting(point);
    }

    /** Returns why the task is a straggler; empty if it is none. */
    public Optional<String> diagnose(boolean waits) {
        if (inputShare * load.clusterSlots() >= 2 || inputShare >= MOST_OF_INPUT) {
            return Optional.of("it has " + Math.round(100 * inputShare) + " % of the input of its stage");
        }
        long least = load.settings().minRemainingNanos();
        long projected = (long) (nanosPerRow(waits) * Math.max(0, remaining));
        long spent = remaining < 0 || projected >= least ? spentNanos(waits) : 0;
        if (remaining < MANY_ROWS && projected < least && spent / UNKNOWN_REMAINDER < least) {
            return Optional.empty();
        }
        StageHistory.Typical typical = history.typical(point);
        int idleHere = load.idleSlots();
        int idleElsewhere = load.others().idleSlots();
        boolean isIdle = idleHere + idleElsewhere > 0;
        if (4L * typical.finished() >= typical.started()) {
            boolean isEnding = isIdle && 2L * typical.finished() >= typical.started();
            double factor = load.settings().factor() * (isEnding ? 1 : WHILE_BUSY);
            long usual = waits ? typical.wallNanos() : typical.cpuNanos();
            if (remaining >= MANY_ROWS && remaining >= factor * typical.rows()) {
                return Optional.of("it has " + remaining + " rows left, and the median task had " + typical.rows());
            } else if (projected >= least
                    && projected >= factor * usual
                    && spent >= Math.min(usual, UNKNOWN_REMAINDER * least)) {
                return Optional.of(
                        "it needs " + millis(projected) + " more, and the median task took " + millis(usual));
            } else if (spent / UNKNOWN_REMAINDER >= least && spent >= factor * usual) {
                return Optional.of("it has run for " + millis(spent) + ", and the median task took " + millis(usual));
            }
        } else if (hasBegunSmall
                && remaining >= MANY_ROWS
                && remaining >= load.settings().factor() * WHILE_BUSY * checkedRows) {
            // Too few tasks have finished to compare with, so it is compared with its own beginning.
            return Optional.of(
                    "it has " + remaining + " rows left of one list or row group, after " + checkedRows + " in all");
        }
        boolean isHalfIdle = (idleHere > 0 && 2L * typical.started() <= load.slots())
                || (idleElsewhere > 0 && 2L * (idleHere + idleElsewhere) >= load.clusterSlots());
        return isHalfIdle && spent / ALONE >= least
                ? Optional.of("it has run for " + millis(spent) + ", and its stage leaves half of the slots idle")
                : Optional.empty();
    }

    /**
     * Returns the size of the next slice: two slices for each slot, within limits of time and rows. If the remaining rows are
     * unknown, slices grow with the rows that were handed out.
     */
    public long sliceRows(boolean waits, long handedOut) {
        double rate = nanosPerRow(waits);
        long even = (remaining < 0 ? handedOut : remaining) / Math.max(16, 2L * load.clusterSlots());
        long least =
                rate == 0 ? MIN_UNTIMED_SLICE_ROWS : Math.min(MIN_UNTIMED_SLICE_ROWS, (long) (MIN_SLICE_NANOS / rate));

        long most = rate == 0 ? MAX_SLICE_ROWS : Math.min(MAX_SLICE_ROWS, (long) (MAX_SLICE_NANOS / rate));
        return Math.max(1, Math.min(most, Math.max(least, even)));
    }

    private static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }
}
