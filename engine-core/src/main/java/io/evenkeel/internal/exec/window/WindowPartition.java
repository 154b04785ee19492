package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Cleanup;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All rows of one key, by position. The task returns those from {@link #start} to {@link #end}. If the key is split, the
 * others are known by their {@link Segment}s, and are fetched only if a cursor needs more than a segment's first or last
 * rows. Confined to the task's thread.
 */
final class WindowPartition implements Closeable {
    /** Fetches and sorts the rows of the key in another range. */
    @FunctionalInterface
    interface RangeLoader {
        SortedRows load(int range) throws Exception;
    }

    private final RowOrder order;
    private final SortedRows own;
    private final long start;
    private final long count;

    /** Empty if the task has all rows. */
    private final List<Segment> segments;

    private final @Nullable RangeLoader loader;
    private final Map<Integer, SortedRows> loaded;

    /** Takes over all rows of a key. */
    WindowPartition(RowOrder order, SortedRows rows) {
        this.order = order;
        this.own = rows;
        this.start = 0;
        this.count = rows.count();
        this.segments = List.of();
        this.loader = null;
        this.loaded = Map.of();
    }

    /** Takes over the rows of one of a key's segments. */
    WindowPartition(RowOrder order, SortedRows rows, Segment ofRows, List<Segment> segments, RangeLoader loader) {
        this.order = order;
        this.own = rows;
        this.start = ofRows.start();
        this.count = segments.get(segments.size() - 1).end();
        this.segments = segments;
        this.loader = loader;
        this.loaded = new HashMap<>();
    }

    RowOrder order() {
        return order;
    }

    long start() {
        return start;
    }

    long end() {
        return start + own.count();
    }

    /** Returns the number of rows of the key, in all tasks. */
    long count() {
        return count;
    }

    List<Segment> segments() {
        return segments;
    }

    /** Returns the segment that contains a position, or null if the key is not split. */
    @Nullable
    Segment segmentAt(long position) {
        if (segments.isEmpty()) {
            return null;
        }
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).end() <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return segments.get(low);
    }

    RowCursor cursor() {
        return segments.isEmpty() ? own.cursor() : new SpanningCursor();
    }

    private SortedRows rowsOf(Segment segment) throws Exception {
        SortedRows rows = loaded.get(segment.range());
        if (rows == null) {
            rows = Objects.requireNonNull(loader).load(segment.range());
            loaded.put(segment.range(), rows);
            requireCount(segment, rows);
        }
        return rows;
    }

    /** Fails unless a range has as many rows as its summary reports. */
    static void requireCount(Segment segment, SortedRows rows) {
        if (rows.count() != segment.count()) {
            throw new IllegalStateException("range " + segment.range() + " has " + rows.count()
                    + " rows of a key, but its summary has " + segment.count());
        }
    }

    private final class SpanningCursor implements RowCursor {
        private final RowCursor ownRows = own.cursor();
        private @Nullable RowCursor otherRows;
        private int otherRange = -1;

        @Override
        public @Nullable Object row(long position) throws Exception {
            if (position >= start && position < end()) {
                return ownRows.row(position - start);
            }
            Segment segment = Objects.requireNonNull(segmentAt(position));
            long offset = position - segment.start();
            long tailStart = segment.count() - segment.tail().size();
            if (offset < segment.head().size()) {
                return segment.head().get((int) offset);
            } else if (offset >= tailStart) {
                return segment.tail().get((int) (offset - tailStart));
            } else if (otherRows == null || otherRange != segment.range()) {
                otherRows = rowsOf(segment).cursor();
                otherRange = segment.range();
            }
            return otherRows.row(offset);
        }

        @Override
        public @Nullable Object key(long position) throws Exception {
            return position >= start && position < end() ? ownRows.key(position - start) : order.keyOf(row(position));
        }
    }

    @Override
    public void close() throws IOException {
        try (own) {
            if (!loaded.isEmpty()) {
                Cleanup.closeAll(List.copyOf(loaded.values()));
            }
        }
    }
}
