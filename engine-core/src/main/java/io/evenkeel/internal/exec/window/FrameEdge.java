package io.evenkeel.internal.exec.window;

import org.jspecify.annotations.Nullable;

/** The position of one end of a frame, which never moves backwards. Confined to the task's thread. */
final class FrameEdge {
    private final WindowPartition partition;
    private final FrameBound bound;
    private final boolean isEnd;
    private final boolean isDescending;
    private @Nullable RowCursor rows;

    /** Of a range frame: the first row that is not known to precede the edge. */
    private long next;

    FrameEdge(WindowPartition partition, FrameBound bound, boolean isEnd) {
        this.partition = partition;
        this.isEnd = isEnd;
        this.isDescending = partition.order().isDescending();
        this.bound = bound instanceof FrameBound.Distance distance && isDescending ? distance.negated() : bound;
    }

    /** Returns the position of the first row of a row's frame, or of the first row after the frame. */
    long of(long position, @Nullable Object key) throws Exception {
        long count = partition.count();
        if (bound instanceof FrameBound.Unbounded) {
            return isEnd ? count : 0;
        } else if (bound instanceof FrameBound.Position row) {
            return row.edge(position, count, isEnd);
        }
        rows = rows == null ? partition.cursor() : rows;
        while (next < count && precedes(rows.key(next), key)) {
            Segment segment = partition.segmentAt(next);
            boolean passesSegment = segment != null
                    && segment.start() == next
                    && precedes(partition.order().keyOf(segment.lastRow()), key);
            next = segment != null && passesSegment ? segment.end() : next + 1;
        }
        return next;
    }

    /** As in SQL, null is at no distance from a value, and the frame of a null reaches to its peers. */
    private boolean precedes(@Nullable Object key, @Nullable Object current) {
        int order;
        if (key != null && current != null && bound instanceof FrameBound.Distance distance) {
            order = isDescending ? -distance.compare(current, key) : distance.compare(current, key);
        } else {
            order = partition.order().compare(key, current);
        }
        return isEnd ? order <= 0 : order < 0;
    }
}
