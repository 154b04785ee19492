package io.evenkeel.internal.shuffle;

import java.io.Serializable;

/**
 * A range of the map outputs of a shuffle that may begin and end within a map. Each map takes an equal part of the positions from 0
 * to 1, and its rows are spread evenly over that part. Adjacent spans therefore hold every row once, however many rows each map has.
 * Immutable.
 */
public record MapSpan(double from, double to) implements Serializable {

    /** Rejects positions that are out of order or out of range. */
    public MapSpan {
        if (!(0 <= from && from <= to && to <= 1)) {
            throw new IllegalArgumentException("not a valid span of map outputs: " + from + " to " + to);
        }
    }

    /** Returns how many of the rows of a map are before a position. */
    public static long rowsBefore(double position, int map, int maps, long rows) {
        return Math.round(Math.max(0, Math.min(1, position * maps - map)) * rows);
    }
}
