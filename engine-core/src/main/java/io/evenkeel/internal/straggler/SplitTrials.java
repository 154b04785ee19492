package io.evenkeel.internal.straggler;

/**
 * Measures whether the splits of a task pay if its subtasks return their rows. The time per row that justified a split can
 * mislead: it may be that of code that was not compiled yet, it includes work that stays with the task, and returned rows are
 * no longer vectorised. So a split is a trial. It ends if its rows prove cheap or the task does most of the work, and another
 * starts if the task then proves slower alone. Each trial is longer than the one before, so that few are needed.
 *
 * <p>Confined to the task's thread.
 */
public final class SplitTrials {

    /** The CPU time of the task itself after which the first split may end. */
    private static final long FIRST_TRIAL_NANOS = 50_000_000;

    private static final int TRIAL_GROWTH = 4;

    /** Returning a row takes a considerable part of this time. */
    private static final long CHEAP_ROW_NANOS = 5_000;

    /** The time that the task's own loops need to be compiled. */
    private static final long WARM_UP_NANOS = 250_000_000;

    /** A split that has lost is tried again after this many times the length of its next trial. */
    private static final int RETRY_FACTOR = 16;

    private long trialNanos = FIRST_TRIAL_NANOS;

    /** The time per row that the last ended split would have had with all slots; 0 before. */
    private double splitNanosPerRow;

    /** The finished slices of the current split. */
    private long subtaskNanos;

    private long rows;

    /** Records the start of a split. */
    public void start() {
        subtaskNanos = 0;
        rows = 0;
    }

    /** Records a finished slice. */
    public void addSlice(long nanos, long inputRows) {
        subtaskNanos += nanos;
        rows += inputRows;
    }

    /** Returns whether to end the current split, in which the task itself has used this much CPU time. */
    public boolean endsSplit(long taskNanos, int slots) {
        double total = (double) taskNanos + subtaskNanos;
        boolean isDoubtful = rows > 0 && (total / rows < CHEAP_ROW_NANOS || taskNanos > subtaskNanos);
        if (taskNanos < trialNanos || !isDoubtful) {
            return false;
        }
        splitNanosPerRow = Math.max((double) taskNanos, total / slots) / rows;
        trialNanos = TRIAL_GROWTH * taskNanos;
        return true;
    }

    /** Returns whether a task may be split that has run alone for some time since its last split, now at this rate. */
    public boolean allowsSplit(long aloneNanos, double nanosPerRow) {
        return splitNanosPerRow == 0
                || (aloneNanos >= WARM_UP_NANOS && nanosPerRow >= splitNanosPerRow)
                || aloneNanos / RETRY_FACTOR >= trialNanos;
    }
}
