package io.evenkeel.internal.skew.spark.sql;

import java.io.Serializable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.spark.TaskContext;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;

/**
 * Counts the rows of a slice and its most frequent keys, in bounded memory. The count of a key is a lower bound, so a
 * key that is reported does occur. Immutable.
 *
 * @param keysBySlice for each partition, the key as expressions over its rows
 */
record SliceCounter(List<List<Expression>> keysBySlice) implements Partitions.Summarizer<SliceCounter.Counts> {

    private static final int MAX_TRACKED_KEYS = 8192;
    private static final long MAX_TRACKED_BYTES = 16 << 20;
    private static final int REPORTED_KEYS = 32;

    /** A number of rows and their uncompressed size. */
    record Size(long rows, long bytes) implements Serializable {

        static final Size ZERO = new Size(0, 0);

        Size plus(Size other) {
            return new Size(rows + other.rows, bytes + other.bytes);
        }
    }

    record Counts(Size all, Map<UnsafeRow, Size> keys) implements Serializable {}

    @Override
    public Counts summarize(Iterator<InternalRow> rows) {
        UnsafeProjection keyOf = Expressions.projection(keysBySlice.get(TaskContext.getPartitionId()));
        Map<UnsafeRow, long[]> tracked = new HashMap<>();
        long trackedBytes = 0;
        long count = 0;
        long bytes = 0;
        while (rows.hasNext()) {
            UnsafeRow row = (UnsafeRow) rows.next();
            UnsafeRow key = keyOf.apply(row);
            long[] size = tracked.get(key);
            if (size == null) {
                if (tracked.size() == MAX_TRACKED_KEYS || trackedBytes > MAX_TRACKED_BYTES) {
                    tracked = largest(tracked, tracked.size() / 4);
                    trackedBytes = tracked.keySet().stream()
                            .mapToLong(UnsafeRow::getSizeInBytes)
                            .sum();
                }
                size = new long[2];
                tracked.put(key.copy(), size);
                trackedBytes += key.getSizeInBytes();
            }
            size[0]++;
            size[1] += row.getSizeInBytes();
            count++;
            bytes += row.getSizeInBytes();
        }
        Map<UnsafeRow, Size> keys = new HashMap<>();
        largest(tracked, REPORTED_KEYS).forEach((key, size) -> keys.put(key, new Size(size[0], size[1])));
        return new Counts(new Size(count, bytes), keys);
    }

    private static Map<UnsafeRow, long[]> largest(Map<UnsafeRow, long[]> sizes, int count) {
        Map<UnsafeRow, long[]> kept = new HashMap<>();
        sizes.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> -entry.getValue()[1]))
                .limit(count)
                .forEach(entry -> kept.put(entry.getKey(), entry.getValue()));
        return kept;
    }
}
