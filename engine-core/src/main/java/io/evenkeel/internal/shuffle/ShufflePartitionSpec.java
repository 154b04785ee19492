package io.evenkeel.internal.shuffle;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a task reads of a shuffle: the rows of some reducers, or a part of them. The rows are taken in the order of maps,
 * within a map in that of reducers, and within both layout by layout, as they were written; part {@code i} of {@code n} are
 * those from {@code i / n} to {@code (i + 1) / n} of their number. So the parts are as long as each other, hold every row
 * once, and are the same after a map has run again, as long as its rows come in the same order. A part with a {@link MapSpan} has
 * the rows of that span instead, with the same guarantees except for its length. Immutable.
 *
 * @param first the first reducer
 * @param end the reducer behind the last one
 * @param part which part, from 0
 * @param parts how many parts there are; 1 for all rows
 * @param span the rows of this part, if the parts have equal costs instead of equal numbers of rows
 */
public record ShufflePartitionSpec(
        int first, int end, int part, int parts, @Nullable MapSpan span) implements Serializable {

    /** Refuses what is no part of a shuffle. */
    public ShufflePartitionSpec {
        if (first < 0 || end <= first || part < 0 || part >= parts) {
            throw new IllegalArgumentException("not a valid part of a shuffle: part " + part + " of " + parts
                    + " of the reducers from " + first + " to " + end);
        }
    }

    /** Describes one of some parts with equal numbers of rows. */
    public ShufflePartitionSpec(int first, int end, int part, int parts) {
        this(first, end, part, parts, null);
    }

    /** Returns a part with one of the spans of all parts, or with an equal number of rows if there are none. */
    public static ShufflePartitionSpec of(int first, int end, int part, int parts, List<MapSpan> spans) {
        return new ShufflePartitionSpec(first, end, part, parts, spans.isEmpty() ? null : spans.get(part));
    }

    /** All rows of one reducer. */
    public static ShufflePartitionSpec of(int reducer) {
        return new ShufflePartitionSpec(reducer, reducer + 1, 0, 1);
    }

    public boolean isWhole() {
        return parts == 1;
    }

    /** The first row of this part, of so many. */
    public long from(long rows) {
        return boundary(rows, part);
    }

    /** The row behind the last of this part, of so many. */
    public long to(long rows) {
        return boundary(rows, part + 1);
    }

    /** {@code rows * at / parts} without overflow. */
    private long boundary(long rows, int at) {
        return rows / parts * at + rows % parts * at / parts;
    }

    @Override
    public String toString() {
        String reducers = end == first + 1 ? "reducer " + first : "reducers " + first + " to " + (end - 1);
        return isWhole() ? reducers : "part " + part + " of " + parts + " of " + reducers;
    }
}
