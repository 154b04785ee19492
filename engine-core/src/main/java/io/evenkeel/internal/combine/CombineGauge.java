package io.evenkeel.internal.combine;

import io.evenkeel.internal.flat.Repeats;

/**
 * Watches whether combining before the shuffle reduces the rows enough to be worth its work. Confined to the task's
 * thread.
 */
public final class CombineGauge {

    /** After so many rows it is looked at for the first time, before the map is full. */
    private static final long FIRST_LOOK_ROWS = 1 << 17;

    /** After so many it is looked at again: by then keys that are not too many have come again and again. */
    private static final long SECOND_LOOK_ROWS = 1 << 22;

    /** So many keys are worth combining, though at the first look most of them have come once. */
    private static final double MOST_KEYS = 1_500_000;

    /** Combining goes on while it leaves at most this share of the rows. */
    private static final double MOST_LEFT = 0.8;

    /** Where it leaves more than this share, most keys come once: a map of all keys costs more than it saves. */
    private static final double MOST_LEFT_BY_MAP = 0.3;

    private long rows;

    /** Counts a row. True when it is time to look, though the map is not full. */
    public boolean countRow() {
        return countRows(1);
    }

    /** Counts rows, likewise. */
    public boolean countRows(int more) {
        long before = rows;
        rows = before + more;
        return (before < FIRST_LOOK_ROWS && rows >= FIRST_LOOK_ROWS)
                || (before < SECOND_LOOK_ROWS && rows >= SECOND_LOOK_ROWS);
    }

    /** Whether so many keys stand for too large a share of the rows since the map was empty. */
    public boolean reducesTooLittle(long keys) {
        return keys > MOST_LEFT * rows;
    }

    /** Whether combining is to be given up. A map that has room goes on where keys are going to come again. */
    public boolean isInVain(long keys, boolean isFull) {
        return rows >= FIRST_LOOK_ROWS
                && reducesTooLittle(keys)
                && (isFull || !Repeats.areOfAtMost(MOST_KEYS, rows, keys));
    }

    /** Whether only a few keys, if any, come again and again among so many that don't. */
    public boolean reducesByFewKeys(long keys) {
        return keys > MOST_LEFT_BY_MAP * rows;
    }

    /** Whether there were enough rows to judge by, also where memory is so small that the map is soon full. */
    public boolean hasSeenEnough() {
        return rows >= FIRST_LOOK_ROWS;
    }

    /** Counts the rows of another one, too. */
    public void add(CombineGauge other) {
        rows += other.rows;
    }

    /** Begins anew: the map was emptied. */
    public void reset() {
        rows = 0;
    }
}
