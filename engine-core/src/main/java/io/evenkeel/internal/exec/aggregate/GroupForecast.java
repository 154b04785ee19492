package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.vector.DistinctValues;
import java.util.function.LongSupplier;

/**
 * Predicts the final size of a hash table from the share of recent rows that had a new key. Confined to the task's thread.
 */
final class GroupForecast {
    private static final int WINDOW_ROWS = 1 << 15;

    /** Limits the memory that a wrong prediction wastes. */
    private static final int MAX_GROWTH = 8;

    private final LongSupplier totalRows;
    private long rows;
    private long windowStart;
    private int groupsBeforeWindow;
    private int expected;

    /** @param totalRows returns an estimate of all rows, or 0 */
    GroupForecast(LongSupplier totalRows) {
        this.totalRows = totalRows;
    }

    /** Records that a table with some groups is about to get more rows. Returns its expected size, or 0 if that is unknown. */
    int next(int groups, int more) {
        if (rows - windowStart >= WINDOW_ROWS) {
            expected = predict(groups, (double) (groups - groupsBeforeWindow) / (rows - windowStart));
            windowStart = rows;
            groupsBeforeWindow = groups;
        }
        rows += more;
        return expected;
    }

    private int predict(int groups, double newShare) {
        // The keys that one map task has aggregated are distinct, however many the other tasks repeat.
        if (newShare <= 0 || newShare >= 1) {
            return 0;
        }
        // Assumes that the remaining rows are drawn evenly from the number of keys that explains this share.
        double keys = groups / (1 - newShare);
        double predicted = groups + newShare * DistinctValues.expected(Math.max(0, totalRows.getAsLong() - rows), keys);
        return predicted <= (double) MAX_GROWTH * groups ? (int) predicted : 0;
    }
}
