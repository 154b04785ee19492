package io.evenkeel.internal.parquet;

import org.jspecify.annotations.Nullable;

/**
 * The rows of a row group that are decoded next, for one column after the other. A failure at a row removes it and all later ones, so
 * the first failing row is reported after the rows before it. Confined to one thread.
 */
final class RowSpan {
    private final long first;
    private final int at;
    private final int @Nullable [] selected;
    private int size;
    private @Nullable Exception failure;
    private long failedRow;

    /**
     * @param first the index of a row in the row group
     * @param selected the ascending distances of the rows from that one; null if they follow each other
     * @param at the position in the batch to which the first row is written
     */
    RowSpan(long first, int @Nullable [] selected, int size, int at) {
        this.first = first;
        this.selected = selected;
        this.size = size;
        this.at = at;
    }

    int size() {
        return size;
    }

    int at() {
        return at;
    }

    /** Returns the index in the row group of one of the rows. */
    long row(int index) {
        return first + (selected == null ? index : selected[index]);
    }

    /**
     * Returns how many rows are among {@code count} of the row group, starting at the row with an index. Unless all are, it stores
     * their distances from that row.
     */
    int pick(int index, int count, int[] distances) {
        if (selected == null) {
            return count;
        }
        int found = 0;
        for (; index + found < size && selected[index + found] - selected[index] < count; found++) {
            distances[found] = selected[index + found] - selected[index];
        }
        return found;
    }

    void fail(int index, Exception cause) {
        failure = cause;
        failedRow = row(index);
        size = index;
    }

    @Nullable
    Exception failure() {
        return failure;
    }

    long failedRow() {
        return failedRow;
    }
}
