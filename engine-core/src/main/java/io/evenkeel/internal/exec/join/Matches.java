package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

/**
 * Turns the group ids of a batch of probe rows into the positions of the output rows, in probe order and a bounded number at a
 * time. Shuffled and broadcast joins differ only in how they gather columns by these positions. Confined to one thread.
 */
final class Matches {
    /** The group id of a probe row that is emitted neither as matched nor as unmatched. It is even, unlike {@code NONE}. */
    static final int SKIP = -2;

    private static final int MAX_CACHED_GROUPS = 1 << 15;

    /** The output rows of a probe row. */
    enum Emit {
        /** One for each matching build row. */
        PAIRS,
        /** As {@link #PAIRS}, and one with the build position {@code NONE} if there is no match. */
        PAIRS_OR_UNMATCHED,
        /** One if there is a match. */
        MATCHED,
        /** One if there is no match. */
        UNMATCHED
    }

    /** As {@link JoinTable#starts}. */
    private final int[] starts;

    private final int[] probePositions;
    private final int[] buildPositions;
    private int[] groups = {};
    private int size;
    private Emit emit = Emit.PAIRS;

    /** The next probe row, and how many of its matches have been emitted. */
    private int next;

    private int emitted;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    Matches(int[] starts, int capacity) {
        this.starts = starts;
        this.probePositions = new int[capacity];
        this.buildPositions = new int[capacity];
    }

    /** Starts on the group ids of {@code count} probe rows. */
    void start(int[] groupIds, int count, Emit rows) {
        start(groupIds, 0, count, rows);
    }

    /** Starts on the group ids of the probe rows in a range. */
    void start(int[] groupIds, int from, int to, Emit rows) {
        groups = groupIds;
        size = to;
        emit = rows;
        next = from;
        emitted = 0;
        prefetched = starts.length > MAX_CACHED_GROUPS && !emitsAtMostOnce() ? prefetch(from, to) : 0;
    }

    /** The cache misses overlap here, which they cannot in {@link #expand}. The result is meaningless. */
    private int prefetch(int from, int to) {
        int sum = 0;
        for (int row = from; row < to; row++) {
            sum += starts[Math.max(0, groups[row])];
        }
        return sum;
    }

    /** Finds at most {@code limit} more output rows and returns their number, which is 0 at the end. */
    int next(int limit) {
        int count = 0;
        while (count == 0 && next < size) {
            count = emitsAtMostOnce() ? select(Math.min(size, next + limit)) : expand(limit);
        }
        return count;
    }

    /** Returns whether no probe row has two output rows. */
    boolean emitsAtMostOnce() {
        return emit == Emit.MATCHED || emit == Emit.UNMATCHED || starts.length == 0;
    }

    int[] probePositions() {
        return probePositions;
    }

    /** Returns the build position of each output row. Only defined if pairs are emitted. */
    int[] buildPositions() {
        return buildPositions;
    }

    /** Has no branch in its loop, because matches are unpredictable. */
    private int select(int end) {
        int ifMatched = emit == Emit.UNMATCHED ? 0 : 1;
        int ifUnmatched = emit == Emit.UNMATCHED || emit == Emit.PAIRS_OR_UNMATCHED ? 1 : 0;
        int count = 0;
        for (int row = next; row < end; row++) {
            int group = groups[row];
            int negative = group >> (Integer.SIZE - 1);
            probePositions[count] = row;
            buildPositions[count] = group;
            count += (~negative & ifMatched) | (negative & group & ifUnmatched);
        }
        next = end;
        return count;
    }

    private int expand(int limit) {
        int count = 0;
        while (next < size && count < limit) {
            int group = groups[next];
            int first = group < 0 ? NONE : starts[group] + emitted;
            int remaining =
                    group >= 0 ? starts[group + 1] - first : group == NONE && emit == Emit.PAIRS_OR_UNMATCHED ? 1 : 0;
            int taken = Math.min(remaining, limit - count);
            for (int i = 0; i < taken; i++) {
                probePositions[count] = next;
                buildPositions[count++] = first + i;
            }
            emitted = taken == remaining ? 0 : emitted + taken;
            next += taken == remaining ? 1 : 0;
        }
        return count;
    }
}
