package io.evenkeel.internal.exec.window;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows the runs of a partition: its groups of peers, or its sessions. A run continues as long as each sort key is close
 * enough to the one before. Confined to the task's thread.
 */
final class Runs {

    private final RowOrder order;

    /** The longest pause within a session; null for runs of peers. */
    private final @Nullable Duration gap;

    private long count;
    private long start;
    private @Nullable Object startKey;
    private @Nullable Object lastKey;

    /** Starts after the rows that precede the task's own, by a prefix scan over their segments. */
    Runs(WindowPartition partition, int call, @Nullable Duration gap) throws Exception {
        this.order = partition.order();
        this.gap = gap;
        for (int i = 0; i < partition.segments().size(); i++) {
            Segment segment = partition.segments().get(i);
            if (segment.start() < partition.start()) {
                pass(segment, (Object[]) Objects.requireNonNull(segment.states().get(call)));
            }
        }
    }

    private void pass(Segment segment, Object[] state) throws Exception {
        accept(segment.start(), order.keyOf(segment.firstRow()));
        long runs = (Long) state[0];
        if (runs > 1) {
            count += runs - 1;
            start = segment.start() + (Long) state[1];
            startKey = state[2];
        }
        lastKey = order.keyOf(segment.lastRow());
    }

    /** Moves to the next row. */
    void accept(long position, @Nullable Object key) {
        if (gap != null && key == null) {
            throw new IllegalArgumentException("a row without a time cannot be assigned to a session");
        }
        if (count == 0 || !continues(key)) {
            count++;
            start = position;
            startKey = key;
        }
        lastKey = key;
    }

    private boolean continues(@Nullable Object key) {
        if (gap == null) {
            return order.compare(lastKey, key) == 0;
        }
        Instant last = (Instant) Objects.requireNonNull(lastKey);
        Instant now = (Instant) Objects.requireNonNull(key);
        return isWithin(gap, now.getEpochSecond() - last.getEpochSecond(), (long) now.getNano() - last.getNano());
    }

    /** Returns whether a pause is at most the gap, given the differences of the seconds and of the nanoseconds of two instants. */
    static boolean isWithin(Duration gap, long seconds, long nanos) {
        return FrameBound.TimeDistance.compareTo(gap, seconds, nanos) <= 0;
    }

    /** Returns the number of the current run, from 1. */
    long count() {
        return count;
    }

    /** Returns the position of the first row of the current run. */
    long start() {
        return start;
    }

    @Nullable
    Object startKey() {
        return startKey;
    }

    /** Reads all rows of a segment, and returns its state for the prefix scan. */
    Object summarize(WindowPartition segment) throws Exception {
        RowCursor rows = segment.cursor();
        for (long position = 0; position < segment.count(); position++) {
            accept(position, rows.key(position));
        }
        return new @Nullable Object[] {count, start, startKey};
    }
}
