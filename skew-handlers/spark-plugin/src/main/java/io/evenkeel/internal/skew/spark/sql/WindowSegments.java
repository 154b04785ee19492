package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.sql.WindowColumn.Kind;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.jspecify.annotations.Nullable;

/**
 * Connects the chunks of a window. A segment is the part of a window partition that is in one chunk. Chunks are ranges
 * of the partition key and the order, so only the first and the last segment of a chunk can continue in another.
 *
 * <p>The summarized rows have the row number within the segment, one value for each column, and the partition key.
 * Stateless.
 */
final class WindowSegments {

    private WindowSegments() {}

    /**
     * A task's summary of a segment.
     *
     * @param start the index of its first row in the chunk
     * @param head its first rows
     * @param tail its last rows, the very last first
     */
    record Segment(long start, int rows, List<InternalRow> head, List<InternalRow> tail) implements Serializable {}

    /** The first and the last segment of a chunk, if it has that many. */
    record Edges(List<Segment> segments) implements Serializable {}

    /**
     * The state that a segment's rows need from the other segments of their window partition.
     *
     * @param carried a value for each column: a merged aggregate, or the neighbouring values, nearest first
     */
    record Context(long start, int rows, int rowsBefore, int totalRows, List<@Nullable Object> carried)
            implements Serializable {}

    /** Finds the edges of a chunk, with {@code depth} rows from each end of a segment. */
    record FindEdges(int depth) implements Partitions.Summarizer<Edges> {
        @Override
        public Edges summarize(Iterator<InternalRow> rows) {
            List<Segment> segments = new ArrayList<>();
            List<InternalRow> head = new ArrayList<>();
            Deque<InternalRow> tail = new ArrayDeque<>();
            long start = 0;
            long index = 0;
            for (; rows.hasNext(); index++) {
                InternalRow row = rows.next().copy();
                if (row.getInt(0) == 1 && index > 0) {
                    if (segments.isEmpty()) {
                        segments.add(new Segment(0, Math.toIntExact(index), List.copyOf(head), List.copyOf(tail)));
                    }
                    head.clear();
                    tail.clear();
                    start = index;
                }
                if (head.size() < depth) {
                    head.add(row);
                }
                tail.addFirst(row);
                if (tail.size() > depth) {
                    tail.removeLast();
                }
            }
            if (index > 0) {
                segments.add(new Segment(start, Math.toIntExact(index - start), List.copyOf(head), List.copyOf(tail)));
            }
            return new Edges(segments);
        }
    }

    /** Returns the contexts of the edge segments of each chunk. */
    static List<List<Context>> connect(List<Edges> chunks, List<WindowColumn> columns, UnsafeProjection keyOf) {
        Map<UnsafeRow, List<Segment>> partitions = new HashMap<>();
        for (Edges chunk : chunks) {
            for (Segment segment : chunk.segments()) {
                partitions
                        .computeIfAbsent(keyOf.apply(segment.head().get(0)).copy(), key -> new ArrayList<>())
                        .add(segment);
            }
        }
        IdentityHashMap<Segment, Context> contexts = new IdentityHashMap<>();
        for (List<Segment> segments : partitions.values()) {
            int total = segments.stream().mapToInt(Segment::rows).reduce(0, Math::addExact);
            List<List<@Nullable Object>> byColumn = IntStream.range(0, columns.size())
                    .mapToObj(column -> carried(segments, columns.get(column), 1 + column))
                    .toList();
            int before = 0;
            for (int i = 0; i < segments.size(); i++) {
                Segment segment = segments.get(i);
                List<@Nullable Object> carried = new ArrayList<>();
                for (List<@Nullable Object> column : byColumn) {
                    carried.add(column.get(i));
                }
                contexts.put(segment, new Context(segment.start(), segment.rows(), before, total, carried));
                before += segment.rows();
            }
        }
        return chunks.stream()
                .map(chunk -> chunk.segments().stream().map(contexts::get).toList())
                .toList();
    }

    /** Returns what each segment of a window partition needs for one column. */
    private static List<@Nullable Object> carried(List<Segment> segments, WindowColumn column, int field) {
        List<@Nullable Object> carried = new ArrayList<>();
        Object merged = null;
        for (int i = 0; i < segments.size(); i++) {
            carried.add(column.kind() == Kind.SHIFT ? neighbours(segments, i, column, field) : merged);
            if (column.merge() != null) {
                merged = column.merged(merged, value(segments.get(i).tail().get(0), field, column));
            }
        }
        return column.kind() == Kind.WHOLE ? Collections.nCopies(segments.size(), merged) : carried;
    }

    private static List<@Nullable Object> neighbours(List<Segment> segments, int own, WindowColumn column, int field) {
        List<@Nullable Object> values = new ArrayList<>();
        int step = column.argument() < 0 ? -1 : 1;
        int wanted = Math.abs(column.argument());
        for (int i = own + step; i >= 0 && i < segments.size() && values.size() < wanted; i += step) {
            for (InternalRow row :
                    step < 0 ? segments.get(i).tail() : segments.get(i).head()) {
                values.add(value(row, field, column));
            }
        }
        return values;
    }

    static @Nullable Object value(InternalRow row, int field, WindowColumn column) {
        return row.isNullAt(field) ? null : row.get(field, column.type());
    }
}
