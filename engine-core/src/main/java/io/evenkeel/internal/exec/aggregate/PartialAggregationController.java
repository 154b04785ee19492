package io.evenkeel.internal.exec.aggregate;

/**
 * Decides from the observed reduction how a partial aggregation continues. Confined to the task's thread.
 *
 * <p>After n rows drawn from k keys, the rate of new keys has fallen by the factor e<sup>-n/k</sup>. If the rate falls fast enough
 * for at most {@value #MAX_KEYS} keys, the table may grow. Otherwise most keys will not return, and a large table would only cost
 * cache misses. If rows are reduced nevertheless, by hot keys or by runs of equal keys, the table is flushed whenever it reaches a
 * size that fits the CPU cache. If not, the remaining rows pass through.
 */
final class PartialAggregationController {

    /** The number of rows before the first decision. The rate of new keys is compared between its two halves. */
    private static final long FIRST_CHECK_ROWS = 1 << 17;

    /** The number of rows at which a table that was allowed to grow is checked again. */
    private static final long SECOND_CHECK_ROWS = 1 << 22;

    private static final double MAX_KEYS = 1_500_000;

    /** In a larger table, looking a string up misses the CPU cache so often that it costs more than shuffling its row. */
    private static final double MAX_STRING_KEYS = 500_000;

    /** Aggregation stops if it emits more than this share of its rows. */
    private static final double MAX_OUTPUT_RATIO = 0.8;

    /** A long tail limits the table only if more than this share of the rows have a new key. */
    private static final double MAX_TAIL_RATE = 0.5;

    private static final int MIN_GROUP_LIMIT = 1 << 13;

    /** With this many groups, states that are objects no longer fit the CPU cache. */
    private static final int MANY_OBJECTS = 1 << 14;

    /** States such as a median's numbers become objects only when they are encoded, so their table pays up to this size. */
    private static final int MANY_UNBOXED_STATES = 1 << 17;

    /** The rows and the flushed groups since the last decision at a flush. */
    private long rows;

    private long flushedGroups;
    private long nextCheck = FIRST_CHECK_ROWS / 2;

    /** The counts halfway to the first check. */
    private long earlyRows;

    private int earlyGroups;
    /** The counts at the last test for a long tail, and the rate of new keys before it; 0 before the first. */
    private long tailStart;

    private int groupsBeforeTail;
    private double tailRate;

    private double maxKeys = MAX_KEYS;
    private int maxGroups = Integer.MAX_VALUE;
    private boolean passesThrough;

    /** Declares that a string of each row has to be looked up, rather than each entry of a shared dictionary. */
    void expectDistinctStrings() {
        maxKeys = MAX_STRING_KEYS;
    }

    /** Records that rows were added to the table, which now has this many groups. */
    void addRows(int count, int groups) {
        rows += count;
        if (rows / 2 >= tailStart && allowsGrowth()) {
            checkTail(groups);
        }
        if (rows >= nextCheck) {
            check(groups);
        }
    }

    /** Hot keys make the rate fall at first, so it is tested again whenever the rows have doubled. */
    private void checkTail(int groups) {
        double rate = (double) (groups - groupsBeforeTail) / (rows - tailStart);
        // The two ranges of rows are over tailStart / 2 apart, so maxKeys keys would lower the rate further.
        if (tailStart > 0 && rate > Math.max(MAX_TAIL_RATE, tailRate * Math.exp(-tailStart / 2.0 / maxKeys))) {
            maxGroups = Math.max(MIN_GROUP_LIMIT, earlyGroups);
        }
        tailRate = rate;
        tailStart = rows;
        groupsBeforeTail = groups;
    }

    private void check(int groups) {
        if (rows < FIRST_CHECK_ROWS) {
            earlyRows = rows;
            earlyGroups = groups;
            nextCheck = FIRST_CHECK_ROWS;
            return;
        }
        boolean isFirst = nextCheck == FIRST_CHECK_ROWS;
        nextCheck = isFirst ? SECOND_CHECK_ROWS : Long.MAX_VALUE;
        double earlyRate = (double) earlyGroups / Math.max(1, earlyRows);
        double laterRate = (double) (groups - earlyGroups) / (rows - earlyRows);
        if (laterRate <= earlyRate * Math.exp(-rows / 2.0 / maxKeys)) {
            return;
        } else if (groups > MAX_OUTPUT_RATIO * rows) {
            maxGroups = 0;
        } else if (isFirst) {
            maxGroups = Math.max(MIN_GROUP_LIMIT, earlyGroups);
        }
    }

    /** Returns whether a table of this size should be flushed although it has memory. */
    boolean wantsFlush(int groups) {
        return groups > (passesThrough ? MIN_GROUP_LIMIT : maxGroups);
    }

    /** Records a flush. From the first one on, only the ratio of output to input counts. */
    void flushed(int groups) {
        flushedGroups += groups;
        tailStart = Long.MAX_VALUE;
        nextCheck = Long.MAX_VALUE;
        if (rows >= FIRST_CHECK_ROWS) {
            passesThrough = maxGroups == 0 || flushedGroups > MAX_OUTPUT_RATIO * rows;
            rows = 0;
            flushedGroups = 0;
        }
    }

    /** Returns whether the table may grow as far as its memory allows. */
    boolean allowsGrowth() {
        return nextCheck > FIRST_CHECK_ROWS && maxGroups == Integer.MAX_VALUE && !passesThrough;
    }

    /** Returns whether a table whose states are encoded one by one has too many groups to pay. */
    boolean hasManyGroups(int groups, boolean areObjects) {
        return groups >= (areObjects ? MANY_OBJECTS : MANY_UNBOXED_STATES) || maxGroups != Integer.MAX_VALUE;
    }

    /** Forgets the rows so far, after a flush that says nothing about the reduction. */
    void restart() {
        tailStart = Long.MAX_VALUE;
        rows = 0;
        flushedGroups = 0;
        nextCheck = Long.MAX_VALUE;
    }

    /** Returns whether all further rows should be emitted without aggregation. This changes only at a flush. */
    boolean passesThrough() {
        return passesThrough;
    }
}
