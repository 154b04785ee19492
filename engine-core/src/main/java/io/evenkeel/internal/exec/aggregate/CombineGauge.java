package io.evenkeel.internal.exec.aggregate;

/**
 * Watches whether combining before the shuffle reduces the rows enough to be worth its work. Confined to the task's
 * thread.
 */
public final class CombineGauge {

    /** After so many rows it is looked at for the first time, before the map is full. */
    private static final long FIRST_LOOK_ROWS = 1 << 17;

    /** After so many it is looked at again: by then keys that are not too many have come again and again. */
    private static final long SECOND_LOOK_ROWS = 1 << 22;

    /** The powers of two at which it looks; half way to the first one it only takes note. */
    private static final long LOOKS = FIRST_LOOK_ROWS / 2 | FIRST_LOOK_ROWS | SECOND_LOOK_ROWS;

    /** So many keys are worth combining, though at the first look most of them have come once. */
    private static final double MOST_KEYS = 1_500_000;

    /** Combining goes on while it leaves at most this share of the rows. */
    private static final double MOST_LEFT = 0.8;

    /** Where it leaves more than this share, most keys come once: a map of all keys costs more than it saves. */
    private static final double MOST_LEFT_BY_MAP = 0.3;

    private long rows;

    /** How many rows and keys there were half way to the first look. */
    private long earlyRows;

    private long earlyKeys;

    /** Counts a row. True when it is time to look, though the map is not full. */
    public boolean countRow() {
        return countRows(1);
    }

    /** Counts rows, likewise. */
    public boolean countRows(int more) {
        long before = rows;
        rows = before + more;
        return Long.highestOneBit(rows) != Long.highestOneBit(before) && (Long.highestOneBit(rows) & LOOKS) != 0;
    }

    /** Whether so many keys stand for too large a share of the rows since the map was empty. */
    public boolean reducesTooLittle(long keys) {
        return keys > MOST_LEFT * rows;
    }

    /**
     * Whether combining is to be given up; asked at each look. A map that has room goes on where new keys become rarer as they do if
     * there are no more than {@value #MOST_KEYS}: by the factor e<sup>-n/k</sup> after n rows that are drawn from k keys. A hot key
     * among others that come once does not make them rarer.
     */
    public boolean isInVain(long keys, boolean isFull) {
        if (!hasSeenEnough()) {
            earlyRows = rows;
            earlyKeys = keys;
            return false;
        }
        double early = (double) earlyKeys / Math.max(1, earlyRows);
        double since = (double) (keys - earlyKeys) / (rows - earlyRows);
        return reducesTooLittle(keys) && (isFull || since > early * Math.exp(-rows / 2.0 / MOST_KEYS));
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
        earlyRows = other.earlyRows;
        earlyKeys = other.earlyKeys;
    }

    /** Begins anew: the map was emptied. */
    public void reset() {
        rows = 0;
        earlyRows = 0;
        earlyKeys = 0;
    }
}
