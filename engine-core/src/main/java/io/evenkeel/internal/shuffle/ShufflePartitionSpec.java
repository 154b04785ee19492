package io.evenkeel.internal.shuffle;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a shuffle that a task reads: the rows of a range of reducers, or a split of them. Rows are ordered by
 * map, then by reducer, then by layout, as they were written; part {@code i} of {@code n} covers the fraction from
 * {@code i / n} to {@code (i + 1) / n} of them. The parts therefore have equal lengths, contain every row once, and are
 * unchanged after a map is rerun, provided that it emits its rows in the same order. A part with a {@link MapSpan} has
 * the rows of that span instead, with the same guarantees except for its length. Immutable.
 *
 * @param first the first reducer
 * @param end the end of the reducer range, exclusive
 * @param part the part's index, from 0
 * @param parts the number of parts; 1 for all rows
 * @param span the rows of this part, if the parts have equal costs instead of equal numbers of rows
 */
public record ShufflePartitionSpec(
        int first, int end, int part, int parts, @Nullable MapSpan span) implements Serializable {

    /** Rejects an invalid reducer range or part. */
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

    /** Returns the spec for all rows of one reducer. */
    public static ShufflePartitionSpec of(int reducer) {
        return new ShufflePartitionSpec(reducer, reducer + 1, 0, 1);
    }

    public boolean isWhole() {
        return parts == 1;
    }

    /** Returns the index of this part's first row, given the total row count. */
    public long from(long rows) {
        return boundary(rows, part);
    }

    /** Returns the exclusive end of this part's rows, given the total row count. */
    public long to(long rows) {
        return boundary(rows, part + 1);
    }

    /** Returns {@code rows * at / parts} without overflow. */
    private long boundary(long rows, int at) {
        return rows / parts * at + rows % parts * at / parts;
    }

    @Override
    public String toString() {
        String reducers = end == first + 1 ? "reducer " + first : "reducers " + first + " to " + (end - 1);
        return isWhole() ? reducers : "part " + part + " of " + parts + " of " + reducers;
    }
}
