package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.group.GroupSorter;
import io.evenkeel.internal.vector.Batch;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/** The positions of a {@link FrameEdge} for all rows of a batch of whole partitions, found on the words of their sort keys. Confined to the task's thread. */
final class BatchFrameEdge {

    private static final Set<Class<?>> COUNTABLE =
            Set.of(byte.class, short.class, int.class, long.class, LocalDate.class);

    /** The seconds per unit of the first word of a timestamp. The second word has the remaining nanoseconds. */
    private static final Map<Class<?>, Long> TIMESTAMP_UNITS = Map.of(Instant.class, 1L, LocalDateTime.class, 86_400L);

    private final FrameBound bound;
    private final boolean isEnd;
    private final int direction;
    private final int[] positions = new int[Batch.MAX_ROWS];

    BatchFrameEdge(FrameBound bound, RowOrder order, boolean isEnd) {
        this.isEnd = isEnd;
        this.direction = order.isDescending() ? -1 : 1;
        this.bound = bound instanceof FrameBound.Distance distance && order.isDescending() ? distance.negated() : bound;
    }

    /**
     * Returns for each row the first row of its frame, or the first after it. The array is valid until the next call.
     *
     * @param sorter has returned the rows; null if they have no order
     * @return null if the sort keys must be compared as objects
     */
    int @Nullable [] find(int[] starts, @Nullable GroupSorter sorter) {
        IntBinaryOperator distances = null;
        if (bound instanceof FrameBound.Distance) {
            distances = sorter == null ? null : distances(sorter.sortKeys());
            if (distances == null) {
                return null;
            }
        }
        for (int group = 1; group < starts.length; group++) {
            int from = starts[group - 1];
            int to = starts[group];
            if (distances != null) {
                byDistance(distances, from, to);
            } else if (bound instanceof FrameBound.Position row) {
                byPosition(row, from, to);
            } else if (bound instanceof FrameBound.Peers && sorter != null) {
                byPeers(sorter, from, to);
            } else {
                Arrays.fill(positions, from, to, isEnd ? to : from);
            }
        }
        return positions;
    }

    private void byPosition(FrameBound.Position distance, int from, int to) {
        for (int row = from; row < to; row++) {
            positions[row] = from + (int) distance.edge((long) row - from, (long) to - from, isEnd);
        }
    }

    private void byPeers(GroupSorter sorter, int from, int to) {
        for (int first = from, end; first < to; first = end) {
            end = first + 1;
            while (end < to && sorter.tiesWithPrevious(end)) {
                end++;
            }
            Arrays.fill(positions, first, end, isEnd ? end : first);
        }
    }

    private void byDistance(IntBinaryOperator distances, int from, int to) {
        int limit = isEnd ? 1 : 0;
        int next = from;
        for (int row = from; row < to; row++) {
            while (next < to && direction * distances.applyAsInt(row, next) < limit) {
                next++;
            }
            positions[row] = next;
        }
    }

    /** Returns {@link FrameBound.Distance#compare} as a function of two positions; null unless all keys are integers, dates or timestamps. */
    private @Nullable IntBinaryOperator distances(Batch keys) {
        if (keys.hasNull()) {
            return null;
        }
        Batch values = keys.present();
        RowType type = values.rowType();
        if (type.kind() != RowType.Kind.NUMBER && type.kind() != RowType.Kind.LOGICAL) {
            return null;
        }
        long[] words = values.column(0).words(values.size());
        if (bound instanceof FrameBound.NumberDistance distance && COUNTABLE.contains(type.type())) {
            return (row, other) -> distance.compareLongs(words[row], words[other]);
        } else if (bound instanceof FrameBound.TimeDistance distance && TIMESTAMP_UNITS.containsKey(type.type())) {
            long unit = TIMESTAMP_UNITS.get(type.type());
            long[] nanos = values.column(1).words(values.size());
            return (row, other) ->
                    distance.compareDistance(unit * (words[other] - words[row]), nanos[other] - nanos[row]);
        }
        return null;
    }
}
