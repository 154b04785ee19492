package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.sort.PointerSort;
import io.evenkeel.internal.vector.Positions;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The build rows of a conditional join, ordered within each key so that a probe row finds its candidates without a scan.
 * For an as-of condition they are sorted by descending time and searched by bisection. For a range condition they are
 * sorted by their lower bounds and form an implicit interval tree (Cormen et al., Introduction to Algorithms, section
 * 14.3), whose root is the middle of a range. A plain predicate needs no order.
 *
 * <p>Immutable; each thread searches with its own {@link MatchFinder}.
 */
final class MatchIndex {

    /** The estimated memory per build row: its bounds as objects, the arrays, and a decoded copy of some columns. */
    static final int ROW_BYTES = 160;

    private final JoinMatch.Kind kind;
    private final int[] starts;

    /** The position of the build row at each index, and its bounds. */
    private final int[] positions;

    private final BoundValues lows;
    private final BoundValues highs;

    /** For each key, the index after its last row, without those with a null bound; empty for a plain predicate. */
    private final int[] ends;

    /** The index of the largest upper bound in the subtree of each index. */
    private final int[] highest;

    /**
     * @param starts as {@link JoinTable#starts}
     * @param usesVectors whether the bounds may be computed from the columns
     */
    MatchIndex(JoinMatch match, JoinRows rows, int[] starts, int size, boolean usesVectors) throws Exception {
        int indexed = match.kind() == JoinMatch.Kind.PREDICATE ? 0 : size;
        this.kind = match.kind();
        this.starts = starts;
        this.positions = new int[indexed];
        this.ends = new int[indexed == 0 || starts.length == 0 ? indexed : starts.length - 1];
        this.highest = new int[kind.isRange() ? size : 0];
        Positions.ascend(0, indexed, positions);
        BoundValues unsortedLows = new BoundValues(indexed);
        BoundValues unsortedHighs = new BoundValues(highest.length);
        if (indexed > 0 && !(usesVectors && computeBounds(match.right(), rows, unsortedLows, unsortedHighs))) {
            callBounds(match.right(), rows.objects(), unsortedLows, unsortedHighs);
        }
        sort(unsortedLows, unsortedHighs);
        this.lows = unsortedLows.picked(positions);
        this.highs = kind.isRange() ? unsortedHighs.picked(positions) : unsortedHighs;
        for (int group = 0; kind.isRange() && group < ends.length; group++) {
            int unused = buildTree(start(group), ends[group]);
        }
    }

    private boolean computeBounds(JoinMatch.Bounds bounds, JoinRows rows, BoundValues low, BoundValues high) {
        JoinRows.Columns columns = rows.columns().get();
        return BoundColumns.of(columns.loops(), bounds, kind.isRange())
                .filter(fields -> fields.compute(columns.vectors(), positions, positions.length, true, low, high))
                .isPresent();
    }

    @SuppressWarnings("NullAway") // rows and bounds may be null
    private void callBounds(
            JoinMatch.Bounds bounds, IntFunction<@Nullable Object> rows, BoundValues low, BoundValues high)
            throws Exception {
        Object[] lowValues = new Object[positions.length];
        Object[] highValues = new Object[highest.length];
        for (int position = 0; position < positions.length; position++) {
            Object row = rows.apply(position);
            lowValues[position] = ValueCopier.copy(bounds.low().apply(row));
            if (kind.isRange() && lowValues[position] != null) {
                highValues[position] = ValueCopier.copy(bounds.high().apply(row));
            }
        }
        low.store(lowValues);
        high.store(highValues);
    }

    /** Orders the positions of each key by their lower bounds, and drops those with a null bound. Ties keep their order. */
    private void sort(BoundValues low, BoundValues high) {
        boolean isRange = kind.isRange();
        long flipped = isRange ? Long.MIN_VALUE : Long.MAX_VALUE; // gives an unsigned number, ascending or descending
        PointerSort.Ties ties = (one, other) -> {
            int order = isRange ? low.compare((int) one, low, (int) other) : low.compare((int) other, low, (int) one);
            return order != 0 ? order : Long.compare(one, other);
        };
        long[] pairs = {};
        long[] work = {};
        for (int group = 0; group < ends.length; group++) {
            int from = start(group);
            int to = start(group + 1);
            if (pairs.length < 2 * (to - from)) {
                pairs = new long[2 * (to - from)];
                work = new long[pairs.length];
            }
            int count = 0;
            for (int i = 0; i < to - from; i++) {
                int position = isRange ? from + i : to - 1 - i; // rows in the order of time are then sorted already
                pairs[2 * count] = low.prefix(position) ^ flipped;
                pairs[2 * count + 1] = position;
                count += low.isPresent(position) && (!isRange || high.isPresent(position)) ? 1 : 0;
            }
            if (count > 1) {
                PointerSort.sort(pairs, 0, count, work, ties);
            }
            for (int i = 0; i < count; i++) {
                positions[from + i] = (int) pairs[2 * i + 1];
            }
            ends[group] = from + count;
        }
    }

    /** Returns the index of the largest upper bound in a range, or -1 if it is empty. */
    private int buildTree(int from, int to) {
        if (from == to) {
            return -1;
        }
        int middle = (from + to) >>> 1;
        highest[middle] = larger(larger(middle, buildTree(from, middle)), buildTree(middle + 1, to));
        return highest[middle];
    }

    private int larger(int index, int other) {
        return other >= 0 && highs.compare(index, highs, other) < 0 ? other : index;
    }

    int start(int group) {
        return starts.length == 0 ? group : starts[group];
    }

    /** Returns the index after the last row of a group that can match. */
    int end(int group) {
        return kind == JoinMatch.Kind.PREDICATE ? start(group + 1) : ends[group];
    }

    /** Returns the build position of the row at an index. */
    int position(int index) {
        return kind == JoinMatch.Kind.PREDICATE ? index : positions[index];
    }

    /** Finds the build rows whose bounds fit those of probe rows. Confined to one thread. */
    final class Search {

        /** The bounds of the probe rows, which the caller stores. */
        final BoundValues probeLows;

        final BoundValues probeHighs;

        // The search that is under way.
        private int row;
        private int least;
        private int[] found = {};
        private int size;
        private int limit;

        Search(int probeRows) {
            this.probeLows = new BoundValues(kind == JoinMatch.Kind.PREDICATE ? 0 : probeRows);
            this.probeHighs = new BoundValues(kind.isRange() ? probeRows : 0);
        }

        /** Returns the index at which the candidates of a probe row begin, at the earliest. */
        int first(int probe, int group) {
            int first = start(group);
            if (kind == JoinMatch.Kind.PREDICATE) {
                return first;
            } else if (!probeLows.isPresent(probe) || (kind.isRange() && !probeHighs.isPresent(probe))) {
                return ends[group];
            }
            for (int end = kind.isRange() ? first : ends[group]; first < end; ) {
                int middle = (first + end) >>> 1;
                if (lows.compare(middle, probeLows, probe) > 0) {
                    first = middle + 1;
                } else {
                    end = middle;
                }
            }
            return first;
        }

        /**
         * Stores the ascending indexes of the next candidates of a probe row in {@code into[offset..max)}.
         *
         * @param from the result of {@link #first}, or the index after the previous candidate
         * @return the offset after the last one, which is less than {@code max} only if there are no more
         */
        int candidates(int probe, int group, int from, int[] into, int offset, int max) {
            int end = end(group);
            if (!kind.isRange() || from == end) {
                int count = Math.min(end - from, max - offset);
                for (int i = 0; i < count; i++) {
                    into[offset + i] = from + i;
                }
                return offset + count;
            }
            row = probe;
            least = from;
            found = into;
            size = offset;
            limit = max;
            search(start(group), end);
            return size;
        }

        private void search(int first, int to) {
            int below = kind == JoinMatch.Kind.HALF_OPEN_RANGE ? 0 : 1;
            for (int from = first, middle; from < to && least < to; from = middle + 1) {
                middle = (from + to) >>> 1;
                if (probeLows.compare(row, highs, highest[middle]) >= below) {
                    return;
                } else if (from < middle) {
                    search(from, middle);
                }
                if (size == limit || lows.compare(middle, probeHighs, row) > 0) {
                    return;
                } else if (middle >= least && probeLows.compare(row, highs, middle) < below) {
                    found[size++] = middle;
                }
            }
        }
    }
}
