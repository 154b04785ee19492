package io.evenkeel.internal.shuffle.read;

import io.evenkeel.internal.shuffle.MapSpan;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;

/**
 * Which of a map output's rows for some reducers are read, counted from 0 in stored order. Immutable.
 *
 * @param from the first one
 * @param to the one after the last
 */
record RowRange(long from, long to) {

    static final RowRange ALL = new RowRange(0, Long.MAX_VALUE);
    private static final RowRange NOTHING = new RowRange(0, 0);

    boolean isEmpty() {
        return from >= to;
    }

    /**
     * Returns each map output's range for a split of the concatenated rows of all maps.
     *
     * @param rows how many rows each map output has for the share's reducers
     */
    static RowRange[] of(ShufflePartitionSpec share, long[] rows) {
        MapSpan span = share.span();
        if (span != null) {
            return of(span, rows);
        }
        long all = 0;
        for (long ofMap : rows) {
            all += ofMap;
        }
        long from = share.from(all);
        long to = share.to(all);
        RowRange[] ranges = new RowRange[rows.length];
        long before = 0;
        for (int map = 0; map < rows.length; map++) {
            long first = Math.max(from, before);
            long end = Math.min(to, before + rows[map]);
            ranges[map] = first < end ? new RowRange(first - before, end - before) : NOTHING;
            before += rows[map];
        }
        return ranges;
    }

    private static RowRange[] of(MapSpan span, long[] rows) {
        RowRange[] ranges = new RowRange[rows.length];
        for (int map = 0; map < rows.length; map++) {
            long first = MapSpan.rowsBefore(span.from(), map, rows.length, rows[map]);
            long end = MapSpan.rowsBefore(span.to(), map, rows.length, rows[map]);
            ranges[map] = first < end ? new RowRange(first, end) : NOTHING;
        }
        return ranges;
    }
}
